import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readTextFile } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { noProgress } from '../../learner/index.ts';
import { readCourseOutline } from '../../learner/outline/course-outline.ts';
import { itemsOf } from '../../learner/outline/outline.ts';
import { setLanguage } from '../../learner/progress/progress-state.ts';
import { LearnerContext } from '../../presenter/ports/learner-context.ts';
import type { ItemRef } from '../../presenter/ports/ports.ts';
import { searchDocuments } from '../../presenter/search/search-documents.ts';
import { lineWidth, plainText } from '../../text/line.ts';
import { widthOf } from '../../text/width.ts';
import { activateLanguage } from '../choose-language.ts';
import { createContentPort } from '../commands/launch/content-port.ts';
import { createLanguagePort } from '../commands/launch/language-port.ts';
import { openLearnerContext } from '../commands/launch/launch-ui.ts';
import { drawFrame } from './app-frame.ts';
import { frontScreen } from './app-state.ts';
import { createFixturePorts } from './fixture/ports.ts';
import { fixtureSettings, fixtureTerminal } from './fixture/session.ts';
import type { Ports, Progress } from './ports.ts';
import { briefPage } from './screens/exercise/exercise-pages.ts';
import { findKeys } from './screens/find/find-keys.ts';
import { initialFindState } from './screens/find/find-state.ts';
import { lessonPage } from './screens/lesson/lesson-page.ts';
import type { SessionSettings } from './session/screen-context.ts';
import { Session } from './session/session.ts';
import type { Page } from './text/page.ts';

const course = await readCourseOutline(courseRoot, 'zh-CN');
let home: string;
let workspace: LearnerContext;
let ports: Partial<Ports>;
let session: Session;

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'course-language-'));
  activateLanguage('zh-CN');
  const cwd = process.cwd();
  process.chdir(home);
  workspace = new LearnerContext(course, undefined);
  workspace.create();
  process.chdir(cwd);
  const content = createContentPort(workspace);
  await content.prepare();
  ports = { content, language: createLanguagePort(workspace, content) };
  session = startSession(noProgress);
});

afterEach(() => {
  session.close();
  activateLanguage('en');
  rmSync(home, { recursive: true });
});

function startSession(progress: Progress, settings: Partial<SessionSettings> = {}): Session {
  return new Session({ ...createFixturePorts({ progress }), ...ports }, fixtureTerminal, {
    ...fixtureSettings,
    reducedMotion: true,
    ...settings,
  });
}

function open(item: ItemRef): void {
  session.close();
  session = startSession({ ...noProgress, place: { screen: item.kind, id: item.id } });
  if (item.kind === 'lesson') session.press('m');
}

function currentPage(): Page {
  const screen = frontScreen(session.current());
  const { context } = session.current();
  if (screen.kind === 'exercise') return briefPage(screen as never, context);
  if (screen.kind === 'lesson') return lessonPage(screen as never, context);
  throw new Error(`Expected a lesson or an exercise, got ${screen.kind}`);
}

async function switchLanguage(name: string): Promise<void> {
  session.press('A');
  await expect.poll(() => session.current().message).toContain(name);
}

function frameRows(): string[] {
  return drawFrame(session.current()).map(plainText);
}

const onMap: Progress = {
  ...noProgress,
  place: { screen: 'home', id: 'start/warm-up', kind: 'exercise' },
};

it.each([
  { size: { columns: 60, rows: 20 } },
  { size: { columns: 80, rows: 24 } },
  { size: { columns: 120, rows: 40 } },
  { size: { columns: 80, rows: 24 }, screenReader: true },
])('translates the map, help, summaries, search and quiz, and fits them in %j', (settings) => {
  for (const keys of ['z', '?', '? G', 'i', 'I', 'f', 'down enter tab 1']) {
    session.close();
    session = startSession(onMap, settings);
    for (const key of keys.split(' ')) session.press(key);
    const rows = frameRows();
    expect(rows.join('\n'), keys).not.toMatch(
      /[a-z]{2} [a-z]+ [a-z]{2}|\d (of|min|h)\b|\{\w+\}|::/,
    );
    expect(rows.at(-1), keys).not.toMatch(/ [a-z]{2}/);
    expect(Math.max(...rows.map(widthOf)), keys).toBeLessThanOrEqual(settings.size.columns);
  }
});

it("pressing A renders the warm-up's preview again", async () => {
  const { simulator } = createFixturePorts();
  const openSimulation = vi.spyOn(simulator, 'open');
  ports = { ...ports, simulator };
  open({ kind: 'exercise', id: 'start/warm-up' });
  openSimulation.mockClear();
  await switchLanguage('English');
  expect(openSimulation).toHaveBeenCalledOnce();
});

it('pressing A redraws the whole map in the other language', async () => {
  session.close();
  session = startSession(onMap, { size: { columns: 120, rows: 40 } });
  const withoutStatus = () => frameRows().toSpliced(-2, 1);
  const chinese = withoutStatus();
  await switchLanguage('English');
  expect(frameRows().join('\n')).not.toMatch(/\p{sc=Han}/u);
  await switchLanguage('简体中文');
  expect(withoutStatus()).toEqual(chinese);
});

it('fits every translated core path text on the screen, with as many blocks as the English original', async () => {
  const items = itemsOf(workspace.course.outline).filter((item) => {
    const text =
      item.kind === 'lesson' ? item.lesson.wording : readTextFile(item.exercise, 'brief', 'zh-CN');
    return item.heart && text?.language === 'zh-CN' && !text.isStale;
  });
  const listPages = () =>
    items.map((item) => {
      open(item);
      return currentPage();
    });
  const translated = listPages();
  for (const { lines } of translated) {
    const text = lines.map(plainText).join('\n');
    expect(text).toContain(workspace.course.wording!.notice);
    expect(text).not.toMatch(/(^|[│┃]) *[，。、；：？！）]|（ *($|│)|\*\*|\[\[|^More$/m);
    expect(Math.max(...lines.map(lineWidth))).toBeLessThanOrEqual(78);
  }
  await switchLanguage('English');
  const countBlocks = ({ starts }: Page, index: number) => `${items[index]!.id}: ${starts.length}`;
  expect(translated.map(countBlocks)).toEqual(listPages().map(countBlocks));
});

it("pressing A switches the open lesson's language, keeps the quiz answers and saves the choice", async () => {
  open({ kind: 'lesson', id: 'etcd/revisions' });
  session.press('tab');
  session.press('2');
  session.press('esc');
  const listMarks = () =>
    currentPage().lines.flatMap((row) => plainText(row).match(/[✓✗] \d/) ?? []);
  const marks = listMarks();
  expect(marks).toHaveLength(1);
  await switchLanguage('English');
  expect(currentPage().lines.map(plainText).join()).not.toMatch(/\p{sc=Han}/u);
  expect(listMarks()).toEqual(marks);
  expect(workspace.requiredSession.progress.read().language).toBe('en');
});

it.each(['墓碑', 'tombstone'])(
  'searching for %s finds the glossary term and a lesson that uses it',
  (query) => {
    const [first] = searchDocuments(session.current().context.documents(), query);
    expect(first).toMatchObject({ doc: { title: '墓碑 (tombstone)' }, opens: { kind: 'lesson' } });
  },
);

it("translates the title on a lesson's simulation button", () => {
  open({ kind: 'lesson', id: 'course/the-whole' });
  expect(currentPage().lines.map(plainText).join()).toContain('实验：一个集群的故事');
});

it('opens a multi-word term at the spelling that the lesson uses', () => {
  const state = { ...initialFindState, query: 'Pod 反亲和性' };
  const enter = findKeys.find(({ keys }) => keys.includes('enter'))!;
  expect(enter.press(state, session.current().context, 'enter')).toMatchObject({
    navigation: { scrollTo: expect.stringMatching(/^pod (反亲和性|anti-affinity)$/i) },
  });
});

it("restores a cloned workspace's language from its progress", async () => {
  workspace.requiredSession.progress.update((before) => setLanguage(before, 'zh-CN'));
  rmSync(join(workspace.path, '.course'), { recursive: true });
  expect((await openLearnerContext(workspace.path)).course.wording?.language).toBe('zh-CN');
});

it('finds words typed without a space between them', () => {
  expect(searchDocuments(session.current().context.documents(), '墓碑压缩')).not.toEqual([]);
});
