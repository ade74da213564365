// Two teachers mark the same class in real browsers, each with their own server.
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { CourseClass } from '../../../classroom/commands/class.ts';
import { MarkingServer } from '../../../classroom/commands/marking/marking-server.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { BrowserPage, findBrowser } from './browser.ts';

const browser = findBrowser();
const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres) reportSkipped('marking together, because PostgreSQL is not installed');

const catalog = readCatalog(courseRoot);
const mvccStore = catalog.find(({ id }) => id === 'etcd/mvcc-store')!;
const folder = mkdtempSync(join(tmpdir(), 'course-marking-'));
/** The DevTools protocol's modifier bit for Ctrl. */
const ctrlModifier = 2;

class MarkingSession {
  private constructor(
    readonly course: CourseClass,
    readonly marking: MarkingServer,
    readonly page: BrowserPage,
  ) {}

  /** Opens a session for a teacher with their own copy of the results directory. */
  static async open(name: string): Promise<MarkingSession> {
    const out = join(folder, name);
    cpSync(join(folder, 'results'), out, { recursive: true });
    const course = await CourseClass.open(out, catalog);
    const marking = await MarkingServer.open(course, 0);
    const page = await BrowserPage.open(browser!, marking.address);
    await page.waitFor("document.querySelectorAll('.line').length > 30");
    return new MarkingSession(course, marking, page);
  }

  /** Opens the comment editor on a line and types into it without saving. */
  async write(line: number, text: string): Promise<void> {
    await this.page.evaluate(`document.querySelectorAll('.line')[${line - 1}].click()`);
    await this.page.waitFor("document.activeElement.matches('textarea')");
    await this.page.type(text);
  }

  async save(): Promise<void> {
    await this.page.press('Enter', ctrlModifier);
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

describe.skipIf(!browser || !hasPostgres)(
  'two teachers marking the same learner concurrently',
  () => {
    let postgres: TestPostgres;
    let ada: MarkingSession;
    let bob: MarkingSession;

    beforeAll(async () => {
      postgres = await TestPostgres.start();
      for (const learner of ['grace', 'alan']) {
        mkdirSync(join(folder, 'class', learner, 'etcd'), { recursive: true });
        cpSync(
          join(mvccStore.answerKey, 'reference.ts'),
          join(folder, 'class', learner, mvccStore.file),
        );
      }
      const args = ['--out', 'results', '--database', postgres.address, '--sandbox', 'auto'];
      const { code, err } = await runCourseInProcess(folder, ['class', 'grade', 'class', ...args]);
      expect(code, err).toBe(0);
      [ada, bob] = [await MarkingSession.open('ada'), await MarkingSession.open('bob')];
    });
    afterAll(async () => {
      await ada?.close();
      await bob?.close();
      await postgres?.destroy();
      rmSync(folder, { recursive: true, force: true });
    });

    const readComments = async () =>
      (await ada.course.store.data.adjustments.list('comments')).map(
        ({ line, text }) => `${line} ${text}`,
      );

    it('keep all comments when each writes ten', async () => {
      const addComments = async (session: MarkingSession, name: string, from: number) => {
        for (let i = 0; i < 10; i++) await session.comment(from + i, `${name} ${i} <b>&`);
      };
      await Promise.all([addComments(ada, 'Ada', 1), addComments(bob, 'Bob', 15)]);
      const saved = await readComments();
      expect(saved).toHaveLength(20);
      expect(new Set(saved).size).toBe(20);
    });

    it('get a warning when both comment on the same line, and lose no text', async () => {
      // Ada doesn't type yet, because autosave would store her text before Bob's.
      await ada.write(30, '');
      await bob.comment(30, 'His');
      // Type and save in one tick. After a pause, the page would already have warned her, and the key
      // would overwrite his text.
      await ada.page.evaluate(`document.execCommand('insertText', false, 'Mine'),
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true }))`);
      await ada.page.waitFor(
        "document.querySelector('.note .warn')?.textContent.includes('“His”')",
      );
      expect(await ada.page.evaluate("document.querySelector('main textarea').value")).toBe('Mine');
      await ada.save();
      await ada.page.waitFor("!document.querySelector('main textarea')");
      expect((await readComments()).slice(-2)).toEqual(['30 His', '30 Mine']);
    });

    it("can change points and see each other's changes", async () => {
      await ada.page.evaluate(
        "(() => { const input = document.querySelector('aside table input'); input.value = '7,5'; input.dispatchEvent(new Event('change')); })()",
      );
      await bob.page.waitFor("document.querySelector('aside h2').textContent.startsWith('7.5 of')");
      const { rows } = await bob.course.gradebook();
      expect(
        rows.map(({ cells }) => cells.find(({ exercise }) => exercise === mvccStore.id)!.points),
      ).toContain(7.5);
    });

    it('keep a draft comment when the page is closed', async () => {
      await bob.write(40, 'Half a sentence');
      // A pause in typing triggers a save.
      await expect.poll(readComments).toContain('40 Half a sentence');
      await bob.page.type(', and more');
      await bob.page.send('Page.navigate', { url: 'about:blank' });
      await expect.poll(readComments).toContain('40 Half a sentence, and more');
      await Promise.all([bob.page.close(), ada.page.close()]);
    });
  },
);
