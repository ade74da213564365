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
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { createFakeRecord } from '../../grader/verdict/testing/fake-record.ts';
import { CourseClass } from '../commands/class.ts';
import { parseAssignment } from '../inputs/assignment/assignment.ts';
import { findPostgres, TestPostgres } from '../store/postgres/testing/start-postgres.ts';
import { writeFiles } from '../testing/write-archives.ts';

const installed = vi.hoisted(() => ({ courseVersion: '1.0.0' }));
vi.mock('../../grader/course-version.ts', () => installed);

type Change = (course: CourseClass) => Promise<unknown>;

const catalog = readCatalog(courseRoot);
const exercise = 'etcd/watch';
let root: string;
let course: CourseClass;

beforeEach(() => {
  installed.courseVersion = '1.0.0';
  root = mkdtempSync(join(tmpdir(), 'class pages '));
  for (const name of ['ada', 'bob', 'cleo']) submit(name, `${name}();\nend();`);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

function submit(learner: string, text: string): void {
  writeFiles(join(root, 'in', learner), { 'etcd/watch.ts': text });
}

const grade =
  (points = 10): Change =>
  async (target) => {
    const rules = JSON.stringify({ exercises: { [exercise]: points } });
    await target.enroll(join(root, 'in'), parseAssignment(rules, 'a.json', catalog), null);
    const { queue, data } = target.store;
    await queue.startRun(() => false);
    while (await data.hasUnfinishedJobs()) {
      for (const { id } of await queue.claim('me', 60_000))
        await queue.record(id, 'me', { record: createFakeRecord() });
    }
    await target.takeChanges();
  };
const comment =
  (learner: string, text: string | null = 'Why?'): Change =>
  (target) =>
    target.comment({ learner, exercise, line: 1, text });
const overridePoints =
  (learner: string): Change =>
  (target) =>
    target.override({ learner, exercise, points: 9, reason: 'Talked', latePenalty: false });
const excuse =
  (learner: string): Change =>
  (target) =>
    target.excuse({ learner, excused: true, reason: 'Ill' });

/**
 * Applies a change as a command would. Returns the names of the written files and the number of
 * learners whose pages were rendered.
 */
async function run(change: Change): Promise<{ written: string[]; rendered: number }> {
  const pages = await course.snapshotPages();
  await change(course);
  const write = vi.spyOn(course, 'write');
  const getRecord = vi.spyOn(course, 'getLearnerRecord');
  await pages.update(0);
  const written = write.mock.calls.map(([file]) => basename(file)).sort();
  const rendered = getRecord.mock.calls.length;
  vi.restoreAllMocks();
  return { written, rendered };
}

function readPages(): Record<string, string> {
  const files = readdirSync(join(course.out, 'feedback')).map((name) => `feedback/${name}`);
  return Object.fromEntries(
    ['index.html', ...files].map((file) => [file, readFileSync(join(course.out, file), 'utf8')]),
  );
}

/** Asserts that the pages match what `class report` writes from scratch. */
async function expectSameAsFullReport(): Promise<void> {
  const pages = readPages();
  for (const name of ['index.html', 'feedback'])
    rmSync(join(course.out, name), { recursive: true });
  const reopened = await CourseClass.open(course.out, catalog);
  await reopened.report(0).finally(() => reopened.close());
  expect(pages).toEqual(readPages());
}

describe('a class stored in a file', () => {
  beforeEach(async () => {
    course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
    await run(grade());
  });

  it('only writes the files that a change affects', async () => {
    expect(await run(grade())).toEqual({ written: [], rendered: 0 });
    expect(await run(comment('ada'))).toEqual({ written: ['ada.html', 'ada.md'], rendered: 1 });
    const bob = { written: ['bob.html', 'bob.md', 'index.html'], rendered: 1 };
    expect(await run(overridePoints('bob'))).toEqual(bob);
    expect(await run(excuse('bob'))).toEqual(bob);
    submit('dan', 'dan();');
    expect(await run(grade())).toEqual({
      written: ['dan.html', 'dan.md', 'index.html'],
      rendered: 1,
    });
    // Bob is excused, so his pages show no points once he has no manual ones.
    await run(() => course.override({ learner: 'bob', exercise, points: null, reason: '' }));
    const { written } = await run(grade(20));
    expect(written.join(' ')).toBe('ada.html ada.md cleo.html cleo.md dan.html dan.md index.html');
  });

  it("doesn't rewrite submissions that were already imported, even temporarily", async () => {
    const submissions = join(course.out, 'submissions');
    utimesSync(submissions, 0, 0);
    await run(grade());
    expect(statSync(submissions).mtimeMs).toBe(0);
  });

  it('matches a full report after each of many changes', async () => {
    const resubmit: Change = (target) => {
      submit('ada', 'other();\nend();');
      return grade()(target);
    };
    const changes = [comment('ada'), comment('bob'), overridePoints('cleo'), resubmit, grade(20)];
    for (const change of [...changes, comment('bob', null), excuse('ada'), grade()]) {
      await run(change);
      await expectSameAsFullReport();
      if (change === resubmit) expect(readPages()['index.html']).toContain('Why?');
    }
  });

  it('restores a deleted file', async () => {
    for (const file of ['feedback/bob.md', 'feedback/cleo.html', 'index.html'])
      rmSync(join(course.out, file));
    const { written } = await run(comment('ada'));
    expect(written).toEqual(['ada.html', 'ada.md', 'bob.md', 'cleo.html', 'index.html']);
    await expectSameAsFullReport();
  });

  it('catches up after a run that stopped before writing its pages', async () => {
    await grade(20)(course);
    await run(comment('ada'));
    await expectSameAsFullReport();
  });

  it('catches up after a run that stopped partway through its pages, even if its change is undone', async () => {
    const pages = await course.snapshotPages();
    await grade(20)(course);
    vi.spyOn(course.store.data, 'records').mockImplementation(() => {
      throw new Error('stopped');
    });
    await expect(pages.update(0)).rejects.toThrow('stopped');
    vi.restoreAllMocks();
    await grade()(course);
    await run(comment('ada'));
    await expectSameAsFullReport();
  });

  it('replaces pages that an older version of the course wrote', async () => {
    writeFileSync(join(course.out, 'feedback/bob.html'), 'as the older version wrote it');
    installed.courseVersion = '1.1.0';
    await run(comment('ada'));
    await expectSameAsFullReport();
  });

  it('picks up rules that another command set while the class was open', async () => {
    const pages = await course.snapshotPages();
    const other = await CourseClass.open(course.out, catalog);
    await grade(20)(other);
    await other.report(0).finally(() => other.close());
    await comment('ada')(course);
    await pages.update(0);
    await expectSameAsFullReport();
  });

  it('records no revision when two commands write concurrently', async () => {
    await Promise.all([course.report(0), course.report(0)]);
    expect(existsSync(join(course.out, '.revision'))).toBe(false);
  });

  it('a full report repairs a manually edited page', async () => {
    writeFileSync(join(course.out, 'feedback/bob.md'), 'edited');
    await course.report(0);
    await expectSameAsFullReport();
  });
});

describe.skipIf(!findPostgres())('a class stored in PostgreSQL', () => {
  let server: TestPostgres;
  beforeAll(async () => {
    server = await TestPostgres.start();
  });
  afterAll(() => server.destroy());

  it("includes a colleague's change in the next page update", async () => {
    const options = { database: server.address, title: 'Week 1' };
    course = await CourseClass.openOrCreate(join(root, 'out'), catalog, options);
    await run(grade());
    cpSync(course.out, join(root, 'theirs'), { recursive: true });
    const colleague = await CourseClass.open(join(root, 'theirs'), catalog, options);
    await comment('bob')(colleague);
    await colleague.report(0).finally(() => colleague.close());
    const { written } = await run(comment('ada'));
    expect(written).toEqual(['ada.html', 'ada.md', 'bob.html', 'bob.md']);
    expect(await run(comment('cleo'))).toEqual({ written: ['cleo.html', 'cleo.md'], rendered: 1 });
    await expectSameAsFullReport();
  });
});
