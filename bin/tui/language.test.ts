import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { courseOutline } from '../../learner/outline/course-outline.ts';
import { itemsOf } from '../../learner/outline/outline.ts';
import { setLanguage } from '../../learner/progress/progress-state.ts';
import { lineWidth, plainText } from '../../text/line.ts';
import { contentPort } from '../commands/launch/content-port.ts';
import { languagePort } from '../commands/launch/language-port.ts';
import { openDesk } from '../commands/launch/launch-ui.ts';
import { LearnerDesk } from '../commands/launch/learner-desk.ts';
import { frontScreen } from './app-state.ts';
import { fixturePorts } from './fixture/ports.ts';
import type { ItemName } from './ports.ts';
import { exercisePages } from './screens/exercise/exercise-pages.ts';
import { findInTexts } from './screens/find/find-in-texts.ts';
import { findKeys } from './screens/find/find-keys.ts';
import { openedFind } from './screens/find/find-state.ts';
import { lessonPage } from './screens/lesson/lesson-page.ts';
import { Session } from './session/session.ts';
import type { Page } from './text/page.ts';

let home: string;
let desk: LearnerDesk;
let session: Session;

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'course-language-'));
  const cwd = process.cwd();
  process.chdir(home);
  desk = new LearnerDesk(await courseOutline(courseRoot, 'zh-CN'), undefined);
  desk.create();
  process.chdir(cwd);
  const content = contentPort(desk);
  await content.prepare();
  const ports = { ...fixturePorts({}), content, language: languagePort(desk, content) };
  const terminal = { lend: async () => {}, suspend: async () => {}, quit: () => {} };
  const size = { columns: 80, rows: 24 };
  session = new Session(ports, terminal, { size, ticks: false, spoken: false, still: true });
});

afterEach(() => {
  session.close();
  rmSync(home, { recursive: true });
});

function open(item: ItemName): void {
  session.open({
    ...item,
    address: item.id,
    title: item.id,
    open: () => ({ go: { to: 'item', item, closes: 'all' } }),
  });
  if (item.kind === 'lesson') session.press('m');
}

function pageInFront(): Page {
  const [front, { world }] = [frontScreen(session.current()), session.current()];
  if (front.kind === 'exercise') return exercisePages(front as never, world).brief;
  if (front.kind === 'lesson') return lessonPage(front as never, world);
  throw new Error(`${front.kind} is in front`);
}

async function turn(name: string): Promise<void> {
  session.press('A');
  await expect.poll(() => session.current().says).toContain(`Language: ${name}.`);
}

it('sets each text of the core path within the screen, with the blocks that a position in the original counts', async () => {
  const items = itemsOf(desk.course.outline).filter(({ heart }) => heart);
  const listPages = () =>
    items.map((item) => {
      open(item);
      return pageInFront();
    });
  const translated = listPages();
  for (const { lines } of translated) {
    const text = lines.map(plainText).join('\n');
    expect(text).toContain(desk.course.wording!.notice);
    expect(text).not.toMatch(/(^|[│┃]) *[，。、；：？！）]|（ *($|│)|\*\*|\[\[|^More$/m);
    expect(Math.max(...lines.map(lineWidth))).toBeLessThanOrEqual(78);
  }
  await turn('English');
  const countBlocks = ({ starts }: Page, index: number) => `${items[index]!.id}: ${starts.length}`;
  expect(translated.map(countBlocks)).toEqual(listPages().map(countBlocks));
});

it('A changes the language of the open lesson, keeps its answers, and stores the choice', async () => {
  open({ kind: 'lesson', id: 'etcd/revisions' });
  session.press('tab');
  session.press('2');
  session.press('esc');
  const listMarks = () =>
    pageInFront().lines.flatMap((row) => plainText(row).match(/[✓✗] \d/) ?? []);
  const marks = listMarks();
  expect(marks).toHaveLength(1);
  await turn('English');
  expect(pageInFront().lines.map(plainText).join()).not.toMatch(/\p{sc=Han}/u);
  expect(listMarks()).toEqual(marks);
  expect(desk.sessionNow.progress.read().language).toBe('en');
});

it.each(['墓碑', 'tombstone'])('%s finds the term, and a lesson that has it', (query) => {
  const [first] = findInTexts(session.current().world.texts(), query);
  expect(first).toMatchObject({ text: { title: '墓碑 (tombstone)' }, opens: { kind: 'lesson' } });
});

it('a term of several words is sought by the name that the lesson has', () => {
  const state = { ...openedFind, query: 'Pod 反亲和性' };
  const enter = findKeys.find(({ keys }) => keys.includes('enter'))!;
  expect(enter.press(state, session.current().world, 'enter')).toMatchObject({
    go: { seek: expect.stringMatching(/^pod (反亲和性|anti-affinity)$/i) },
  });
});

it('the language of a clone comes back with its progress', async () => {
  desk.sessionNow.progress.update((before) => setLanguage(before, 'zh-CN'));
  rmSync(join(desk.path, '.course'), { recursive: true });
  expect((await openDesk(desk.path)).course.wording?.language).toBe('zh-CN');
});

it('finds words that are typed without a blank between them', () => {
  expect(findInTexts(session.current().world.texts(), '墓碑压缩')).not.toEqual([]);
});
