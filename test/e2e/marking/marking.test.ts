// Two people mark one class in real browsers, each on a computer of their own.
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { CourseClass } from '../../../classroom/class.ts';
import { MarkingServer } from '../../../classroom/marking/marking-server.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { BrowserPage, findBrowser } from './browser.ts';

const browser = findBrowser();
const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) console.warn('SKIPPED: marking together, because PostgreSQL is not installed');

const catalog = readCatalog(courseRoot);
const store = catalog.find(({ id }) => id === 'etcd/mvcc-store')!;
const folder = mkdtempSync(join(tmpdir(), 'course-marking-'));
/** Ctrl, for the browser. */
const control = 2;

class Desk {
  private constructor(
    readonly course: CourseClass,
    readonly marking: MarkingServer,
    readonly page: BrowserPage,
  ) {}

  /** Somebody who has a copy of the class's folder. */
  static async open(name: string): Promise<Desk> {
    const out = join(folder, name);
    cpSync(join(folder, 'results'), out, { recursive: true });
    const course = await CourseClass.open(out, catalog);
    const marking = await MarkingServer.open(course, 0);
    const page = await BrowserPage.open(browser!, marking.address);
    await page.waitFor("document.querySelectorAll('.line').length > 30");
    return new Desk(course, marking, page);
  }

  /** Opens a line with the keys, and writes beside it. */
  async write(line: number, text: string): Promise<void> {
    await this.page.read(`document.querySelectorAll('.line')[${line - 1}].click()`);
    await this.page.waitFor("document.activeElement.matches('textarea')");
    await this.page.type(text);
  }

  async save(): Promise<void> {
    await this.page.press('Enter', control);
  }

  async comment(line: number, text: string): Promise<void> {
    await this.write(line, text);
    await this.save();
    await this.page.waitFor(
      `document.querySelectorAll('ol.code > li')[${line - 1}].querySelector('.note')?.textContent === ${JSON.stringify(text)}`,
    );
  }

  async close(): Promise<void> {
    await this.marking.close();
    await this.course.close();
  }
}

describe.skipIf(!browser || !hasPostgres)('two people who mark the same learner at once', () => {
  let postgres: TestPostgres;
  let ada: Desk;
  let bob: Desk;

  beforeAll(async () => {
    postgres = await TestPostgres.start();
    for (const learner of ['grace', 'alan']) {
      mkdirSync(join(folder, 'class', learner, 'etcd'), { recursive: true });
      cpSync(join(store.answerKey, 'reference.ts'), join(folder, 'class', learner, store.file));
    }
    const args = ['--out', 'results', '--database', postgres.address, '--sandbox', 'auto'];
    const { code, err } = await runCourseInProcess(folder, ['class', 'grade', 'class', ...args]);
    expect(code, err).toBe(0);
    [ada, bob] = [await Desk.open('ada'), await Desk.open('bob')];
  });
  afterAll(async () => {
    await ada?.close();
    await bob?.close();
    await postgres?.destroy();
    rmSync(folder, { recursive: true, force: true });
  });

  const readComments = async () =>
    (await ada.course.store.data.adjustments.comments()).map(({ line, text }) => `${line} ${text}`);

  it('lose none of ten comments each', async () => {
    const work = async (desk: Desk, name: string, from: number) => {
      for (let i = 0; i < 10; i++) await desk.comment(from + i, `${name} ${i} <b>&`);
    };
    await Promise.all([work(ada, 'Ada', 1), work(bob, 'Bob', 15)]);
    const kept = await readComments();
    expect(kept).toHaveLength(20);
    expect(new Set(kept).size).toBe(20);
  });

  it('are told when both write at one line, and no text is lost', async () => {
    // Ada types only afterwards, because a pause would keep her text before his.
    await ada.write(30, '');
    await bob.comment(30, 'His');
    // In one turn: after a pause, the page would have told her already, and the key would replace his text.
    await ada.page.read(`document.execCommand('insertText', false, 'Mine'),
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true }))`);
    await ada.page.waitFor("document.querySelector('.note .warn')?.textContent.includes('“His”')");
    expect(await ada.page.read("document.querySelector('main textarea').value")).toBe('Mine');
    await ada.save();
    await ada.page.waitFor("!document.querySelector('main textarea')");
    expect((await readComments()).slice(-2)).toEqual(['30 His', '30 Mine']);
  });

  it('can change points, and see what the other one has changed', async () => {
    await ada.page.read(
      "(() => { const input = document.querySelector('aside table input'); input.value = '7,5'; input.dispatchEvent(new Event('change')); })()",
    );
    await bob.page.waitFor("document.querySelector('aside h2').textContent.startsWith('7.5 of')");
    const { rows } = await bob.course.gradebook();
    expect(
      rows.map(({ cells }) => cells.find(({ exercise }) => exercise === store.id)!.points),
    ).toContain(7.5);
  });

  it('keep what is being written when the page is closed', async () => {
    await bob.write(40, 'Half a sentence');
    // A pause is enough.
    await expect.poll(readComments).toContain('40 Half a sentence');
    await bob.page.type(', and more');
    await bob.page.ask('Page.navigate', { url: 'about:blank' });
    await expect.poll(readComments).toContain('40 Half a sentence, and more');
    await Promise.all([bob.page.close(), ada.page.close()]);
  });
});
