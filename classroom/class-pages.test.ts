import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { readCatalog } from '../exercises/catalog.ts';
import { courseRoot } from '../grader/course-root.ts';
import { createFakeRecord } from '../grader/verdict/testing/fake-record.ts';
import { parseAssignment } from './assignment/assignment.ts';
import { CourseClass } from './class.ts';
import { findPostgres, TestPostgres } from './store/postgres/testing/start-postgres.ts';
import { writeFiles } from './testing/write-archives.ts';

const installed = vi.hoisted(() => ({ courseVersion: '1.0.0' }));
vi.mock('../grader/course-version.ts', () => installed);

type Change = (course: CourseClass) => Promise<unknown>;

const catalog = readCatalog(courseRoot);
const exercise = 'etcd/watch';
let root: string;
let course: CourseClass;

beforeEach(() => {
  installed.courseVersion = '1.0.0';
  root = mkdtempSync(join(tmpdir(), 'class pages '));
  for (const name of ['ada', 'bob', 'cleo']) handIn(name, `${name}();\nend();`);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

function handIn(learner: string, text: string): void {
  writeFiles(join(root, 'in', learner), { 'etcd/watch.ts': text });
}

const grade =
  (points = 10): Change =>
  async (one) => {
    const rules = JSON.stringify({ exercises: { [exercise]: points } });
    await one.enroll(join(root, 'in'), parseAssignment(rules, 'a.json', catalog), null);
    const { queue, data } = one.store;
    await queue.startRun(() => false);
    while (await data.hasUnfinishedJobs())
      for (const { id } of await queue.claim('me', 60_000))
        await queue.record(id, 'me', { record: createFakeRecord() });
    await one.takeChanges();
  };
const comment =
  (learner: string, text: string | null = 'Why?'): Change =>
  (one) =>
    one.comment({ learner, exercise, line: 1, text });
const givePoints =
  (learner: string): Change =>
  (one) =>
    one.override({ learner, exercise, points: 9, reason: 'Talked', latePenalty: false });
const excuse =
  (learner: string): Change =>
  (one) =>
    one.excuse({ learner, excused: true, reason: 'Ill' });

/** Makes a change as a command does; gives the names of the files that were written, and how many learners' pages were made. */
async function run(change: Change): Promise<{ written: string[]; made: number }> {
  const pages = await course.followPages();
  await change(course);
  const [write, recordOf] = [vi.spyOn(course, 'write'), vi.spyOn(course, 'recordOf')];
  await pages.update(0);
  const written = write.mock.calls.map(([file]) => basename(file)).sort();
  const made = recordOf.mock.calls.length;
  vi.restoreAllMocks();
  return { written, made };
}

function readPages(): Record<string, string> {
  const files = readdirSync(join(course.out, 'feedback')).map((name) => `feedback/${name}`);
  return Object.fromEntries(
    ['index.html', ...files].map((file) => [file, readFileSync(join(course.out, file), 'utf8')]),
  );
}

/** Compares with what `class report` writes where there are no pages. */
async function expectWhole(): Promise<void> {
  const pages = readPages();
  for (const name of ['index.html', 'feedback'])
    rmSync(join(course.out, name), { recursive: true });
  const anew = await CourseClass.open(course.out, catalog);
  await anew.report(0).finally(() => anew.close());
  expect(pages).toEqual(readPages());
}

describe('a class in a file', () => {
  beforeEach(async () => {
    course = await CourseClass.begin(join(root, 'out'), catalog);
    await run(grade());
  });

  it('a change writes only the files that it concerns', async () => {
    expect(await run(grade())).toEqual({ written: [], made: 0 });
    expect(await run(comment('ada'))).toEqual({ written: ['ada.html', 'ada.md'], made: 1 });
    const bob = { written: ['bob.html', 'bob.md', 'index.html'], made: 1 };
    expect(await run(givePoints('bob'))).toEqual(bob);
    expect(await run(excuse('bob'))).toEqual(bob);
    handIn('dan', 'dan();');
    expect(await run(grade())).toEqual({ written: ['dan.html', 'dan.md', 'index.html'], made: 1 });
    // Bob is excused: his pages have no points.
    const { written } = await run(grade(20));
    expect(written.join(' ')).toBe('ada.html ada.md cleo.html cleo.md dan.html dan.md index.html');
  });

  it('submissions that were taken in before are not written again, not even for a moment', async () => {
    const submissions = join(course.out, 'submissions');
    utimesSync(submissions, 0, 0);
    await run(grade());
    expect(statSync(submissions).mtimeMs).toBe(0);
  });

  it('after each of many changes, the pages are those of a whole report', async () => {
    const handInAgain: Change = (one) => {
      handIn('ada', 'other();\nend();');
      return grade()(one);
    };
    const changes = [comment('ada'), comment('bob'), givePoints('cleo'), handInAgain, grade(20)];
    for (const change of [...changes, comment('bob', null), excuse('ada'), grade()]) {
      await run(change);
      await expectWhole();
      if (change === handInAgain) expect(readPages()['index.html']).toContain('Why?');
    }
  });

  it('a deleted file comes back', async () => {
    for (const file of ['feedback/bob.md', 'feedback/cleo.html', 'index.html'])
      rmSync(join(course.out, file));
    const { written } = await run(comment('ada'));
    expect(written).toEqual(['ada.html', 'ada.md', 'bob.md', 'cleo.html', 'index.html']);
    await expectWhole();
  });

  it('a run that was stopped before its pages is made up for', async () => {
    await grade(20)(course);
    await run(comment('ada'));
    await expectWhole();
  });

  it('a run that was stopped among its pages is made up for, also when its change is undone', async () => {
    const pages = await course.followPages();
    await grade(20)(course);
    vi.spyOn(course.store.data, 'records').mockImplementation(() => {
      throw new Error('stopped');
    });
    await expect(pages.update(0)).rejects.toThrow('stopped');
    vi.restoreAllMocks();
    await grade()(course);
    await run(comment('ada'));
    await expectWhole();
  });

  it('a newer version of the course replaces the pages of the older one', async () => {
    writeFileSync(join(course.out, 'feedback/bob.html'), 'as the older version wrote it');
    installed.courseVersion = '1.1.0';
    await run(comment('ada'));
    await expectWhole();
  });

  it('a class that stays open follows the rules that another command has set', async () => {
    const pages = await course.followPages();
    const other = await CourseClass.open(course.out, catalog);
    await grade(20)(other);
    await other.report(0).finally(() => other.close());
    await comment('ada')(course);
    await pages.update(0);
    await expectWhole();
  });

  it('of two commands that write at the same time, none is trusted', async () => {
    await Promise.all([course.report(0), course.report(0)]);
    expect(existsSync(join(course.out, '.revision'))).toBe(false);
  });

  it('a whole report repairs a page that somebody has edited', async () => {
    writeFileSync(join(course.out, 'feedback/bob.md'), 'edited');
    await course.report(0);
    await expectWhole();
  });
});

describe.skipIf(!findPostgres())('a class in PostgreSQL', () => {
  let server: TestPostgres;
  beforeAll(async () => {
    server = await TestPostgres.start();
  });
  afterAll(() => server.destroy());

  it("a colleague's change reaches the pages with the next one's own", async () => {
    const options = { database: server.address, title: 'Week 1' };
    course = await CourseClass.begin(join(root, 'out'), catalog, options);
    await run(grade());
    cpSync(course.out, join(root, 'theirs'), { recursive: true });
    const colleague = await CourseClass.open(join(root, 'theirs'), catalog, options);
    await comment('bob')(colleague);
    await colleague.report(0).finally(() => colleague.close());
    const { written } = await run(comment('ada'));
    expect(written).toEqual(['ada.html', 'ada.md', 'bob.html', 'bob.md']);
    expect(await run(comment('cleo'))).toEqual({ written: ['cleo.html', 'cleo.md'], made: 1 });
    await expectWhole();
  });
});
