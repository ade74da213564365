import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { unpack } from '../../../classroom/results/setup/unpack.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { createRepository, git, writeFiles } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/course-root.ts';

reuseGradings();

const file = 'start/warm-up.ts';
const good = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
const bad = "export function chooseNode() { throw new Error('wrong'); }";
const reworded = `// My solution\n${good}`;

let root: string;
let out: string;
/** Noon on a day in November. The deadline is the end of the 10th, and each day costs a point. */
const noon = (day: number) => new Date(Date.UTC(2020, 10, day, 12)).toISOString();
const run = (...args: string[]) => runCourseInProcess(root, ['class', ...args, '--out', out]);
const exportCsv = () => run('export', '--format', 'csv');

/** Runs a command, checks everyone's total afterwards, and returns the command's output. */
async function check(totals: (number | null)[], ...args: string[]): Promise<string> {
  const result = await run(...args, ...(/grade|add/.test(args[0]!) ? ['--sandbox', 'auto'] : []));
  const { learners } = JSON.parse((await run('export', '--format', 'json')).out);
  const text = (result.out + result.err).replace(/\s+/g, ' ');
  expect(
    learners.map(({ total }: { total: number }) => total),
    text,
  ).toEqual(totals);
  return text;
}
const grade = (totals: (number | null)[], path = 'in', ...args: string[]) =>
  check(totals, 'grade', path, '--roster', 'roster.csv', '--assignment', 'week.json', ...args);

/** Packs files with a local time and no zone, as Windows does. */
function zip(files: Record<string, string | Uint8Array>, day: number, hour = 12): Uint8Array {
  const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)]);
  return zipSync(Object.fromEntries(entries), { mtime: new Date(2020, 10, day, hour) });
}
const handIn = (code: string, day: number) =>
  zip({ [file]: code, 'hand-in.txt': `Created ${noon(day)} with course version 0.1.0.` }, day);
const commit = (day: number, code: string, path = file) =>
  createRepository(join(root, 'in/ada'), { [path]: code }, noon(day));

function download(...args: Parameters<typeof zip>): string {
  writeFileSync(join(root, `${args[1]}.zip`), zip(...args));
  return `${args[1]}.zip`;
}

function writeAssignment(fields: object = {}): void {
  const rules = {
    title: 'Week 1',
    exercises: { 'start/warm-up': 10 },
    due: '2020-11-10T23:59:00Z',
    late: { percentPerDay: 10 },
  };
  writeFiles(root, { 'week.json': JSON.stringify({ ...rules, ...fields }) });
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'times '));
  out = 'results';
  writeAssignment();
  writeFiles(root, { 'roster.csv': 'id,name\nada,Ada Abel', 'warm-up.ts': good, 'in/.keep': '' });
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true, force: true });
});

describe('a repository', () => {
  it('has its last on-time commit and later ones as attempts, so that more time never hurts', async () => {
    writeAssignment({ attempts: 'best' });
    for (const [day, code] of [
      [8, `${good} let draft;`],
      [9, bad],
      [12, good],
      [14, `${bad} let a;`],
    ] as const)
      commit(day, code);
    await grade([8]);
    await check([10], 'extend', 'ada', '2d');
    await check([10], 'extend', 'ada', '5d');
    await check([8], 'extend', 'ada', 'none');
    expect(await check([8], 'attempt', 'ada')).toContain('Attempt 2 is "ada", submitted on 1');
    await check([8], 'attempt', 'ada', '2');
    writeAssignment({ due: '2020-11-15T23:59:00Z' });
    await grade([10]);
  });

  it('stays on time if a branch gets a late comment before it is merged', async () => {
    const run = (...args: string[]) => git(join(root, 'in/ada'), noon(14), ...args);
    commit(3, bad);
    run('checkout', '-b', 'work');
    commit(5, good);
    commit(13, reworded);
    run('checkout', 'main');
    commit(6, 'Hello', 'README.md');
    run('merge', '--no-edit', 'work');
    await grade([10]);
  });

  it('keeps a corrected time and a choice with their commit as the work goes on', async () => {
    commit(13, good);
    await grade([7]);
    await check([9], 'attempt', 'ada', '--submitted', noon(11));
    commit(14, reworded);
    commit(15, 'nextWeek;', 'etcd/watch.ts');
    await grade([9]);
    await run('attempt', 'ada', '1');
    commit(16, `${good} let a;`);
    await grade([9]);
    await check([4], 'attempt', 'ada', 'none');
  });
});

/** Both return the path to grade. */
const submitBy = {
  commit(day: number, code: string): string {
    commit(day, code);
    return 'in';
  },
  upload: (day: number, code: string): string =>
    download({ 'Ada Abel_77_assignsubmission_file/hand-in.zip': handIn(code, day) }, day + 1),
};

describe.each(Object.entries(submitBy))('a late %s', (_, hand) => {
  let path: string;
  const submit = (day: number, code: string) => {
    path = hand(day, code);
  };
  const heading = 'An earlier attempt was worth more';
  const command = 'class attempt ada 1';
  const mark = (total: number, points: string, reason = 'close') =>
    check([total], 'override', 'ada', 'start/warm-up', points, '--reason', reason);

  it('that earns less is reported until the teacher chooses an attempt', async () => {
    submit(9, good);
    expect(await grade([10], path)).not.toContain(heading);
    submit(13, `${good} let a;`);
    expect(await grade([7], path)).toContain(command);
    expect(await grade([7], path)).toContain('Attempt 1 would earn 10 points instead of 7.');
    expect(readFileSync(join(root, out, 'index.html'), 'utf8')).toContain(`<code>${command}`);
    expect((await exportCsv()).code).toBe(0);
    expect(await check([7], 'attempt', 'ada')).toMatch(
      /worth 10 points\..*worth 7 points \(10 before the late penalty\)/,
    );
    await check([7], 'attempt', 'ada', '2');
    expect(await grade([7], path)).not.toContain(heading);
  });

  it("doesn't penalize the manual points for on-time work if the best attempt counts", async () => {
    writeAssignment({ attempts: 'best' });
    submit(9, bad);
    await grade([0], path);
    await mark(9, '9');
    submit(12, good);
    await grade([9], path);
    await mark(9, '9', 'another reason');
    await grade([9], path);
    await mark(8, 'none');
    await mark(7.2, '9');
    expect(await grade([7.2], path)).not.toContain(heading);
  });

  it('that penalizes the manual points for on-time work is reported if the last attempt counts', async () => {
    submit(9, bad);
    await grade([0], path);
    await mark(10, '10');
    submit(12, good);
    expect(await grade([8], path)).toContain('Attempt 1 would earn 10 points instead of 8.');
  });

  it('that earns more than the penalized manual points holds the grade', async () => {
    submit(9, bad);
    await grade([0], path);
    await mark(9, '9');
    submit(12, good);
    expect(await grade([null], path)).toMatch(/You gave 9 points .* which earns 8\./);
    await mark(7.2, '9');
  });
});

it.each([
  [10, 8, 'class attempt ada 1'],
  [9, null, 'What counts for Ada Abel'],
])(
  'treats a late fix from `class add` like any other, after %i manual points',
  async (points, total, advice) => {
    commit(9, bad);
    await grade([0]);
    await check([points], 'override', 'ada', 'start/warm-up', `${points}`, '--reason', 'close');
    const report = await check([total], 'add', 'ada', 'warm-up.ts', '--submitted', noon(12));
    expect(report).toContain(advice);
    writeAssignment({ attempts: 'best' });
    await grade([points]);
  },
);

it("doesn't make an archive late when it's overwritten with new comments", async () => {
  for (const [day, code, total] of [
    [9, good, 10],
    [13, reworded, 10],
    [14, `${good} let a;`, 6],
  ] as const) {
    writeFileSync(join(root, 'in/ada.zip'), handIn(code, day));
    await grade([total]);
  }
});

describe('class attempt --submitted', () => {
  it("conflicts with a colleague's time for the same upload, set through a teammate", async () => {
    writeFiles(root, { 'roster.csv': 'id,name,team\nada,Ada Abel,A\nben,Ben Berg,A' });
    commit(13, good);
    await grade([7, 7], 'in', '--groups', 'teams');
    cpSync(join(root, out), join(root, 'copy'), { recursive: true });
    await run('attempt', 'ada', '--submitted', noon(9));
    out = 'copy';
    await run('attempt', 'ben', '--submitted', noon(12));
    expect(await check([8, 8], 'merge', 'results')).toContain('1 conflict');
    await check([10, 10], 'merge', 'results', '--keep', 'theirs');
  });

  it('lists the changed grade when adding the work again replaces the correction', async () => {
    commit(9, bad);
    await grade([0]);
    const add = () => check([7], 'add', 'ada', 'warm-up.ts', '--submitted', noon(13));
    await add();
    await check([10], 'attempt', 'ada', '--submitted', noon(10));
    expect(await add()).toContain('10 of 10 -> 7 of 10');
  });

  it("settles the time of one team's upload, until it's taken back", async () => {
    writeFiles(root, {
      'roster.csv': 'id,name,team\nada,Ada Abel,A\nben,Ben Berg,A\ncyd,Cyd Cole,',
    });
    const others = { 'colecyd_LATE_43_901_a.zip': handIn(good, 12) };
    const first = download({ ...others, 'abelada_LATE_41_902_a.zip': handIn(good, 9) }, 15);
    expect(await grade([9, 9, 8], first, '--groups', 'teams')).toContain(
      'class attempt ada --submitted TIME',
    );
    await check([7, 7, 8], 'attempt', 'ada', '--submitted', noon(13));
    // Cyd's ordinary late work needs no warning either.
    expect(await exportCsv()).toMatchObject({
      code: 0,
      err: '',
      out: expect.stringContaining(noon(13)),
    });
    await check([9, 9, 8], 'attempt', 'ben', '--submitted', 'none');
    expect((await exportCsv()).code).toBe(1);
    await check([10, 10, 8], 'attempt', 'ada', '1', '--submitted', noon(10));
    const resubmit = (code: string, day: number) =>
      download({ ...others, [`abelada_LATE_41_9${day}_a.zip`]: handIn(code, day) }, day);
    await grade([10, 10, 8], resubmit(reworded, 16));
    await grade([3, 3, 8], resubmit(`${good} let a;`, 17));
    expect((await run('history')).out).toMatch(/set the time of "abelada.*took back/s);
  });

  it('works in a copy without the submissions, and is merged', async () => {
    writeFileSync(join(root, 'in/ada.zip'), handIn(good, 14));
    await grade([6]);
    cpSync(join(root, out), join(root, 'copy'), { recursive: true });
    rmSync(join(root, 'in'), { recursive: true });
    out = 'copy';
    await check([9], 'attempt', 'Ada', '--submitted', 'Nov 11 at 10:14am');
    out = 'results';
    await check([9], 'merge', 'copy');
  });

  it('reorders added work, and rejects a mistyped year', async () => {
    writeFileSync(join(root, 'in/ada.zip'), handIn(bad, 9));
    await grade([0]);
    for (const command of [
      ['add', 'ada', 'warm-up.ts'],
      ['attempt', 'ada'],
    ])
      expect(await check([0], ...command, '--submitted', '2019-11-12T12:00Z')).toContain(
        'Check the year',
      );
    await check([8], 'add', 'ada', 'warm-up.ts', '--submitted', noon(12));
    await check([0], 'attempt', 'ada', '--submitted', noon(8));
    await check([9], 'add', 'ada', 'warm-up.ts', '--submitted', noon(11));
  });
});

it("reads a download's times in the assignment's zone, not the computer's", async () => {
  vi.stubEnv('TZ', 'Asia/Tokyo');
  const path = download({ 'ada.zip': zip({ [file]: good }, 11, 1) }, 11, 2);
  await grade([9], path);
  writeAssignment({ due: '2020-11-10T23:59', timeZone: 'America/New_York' });
  await grade([9], path);
});

it("warns if a penalty depends on a platform's unnamed time zone", async () => {
  vi.stubEnv('TZ', 'Asia/Tokyo');
  writeFiles(root, { 'in/7-8 - Ada Abel - Nov 11, 2020 201 AM/warm-up.ts': good });
  expect(await grade([9])).toContain('taken to be UTC: Ada Abel (ada). Set "timeZone"');
});

// Commit bee4f7c graded these weeks on a computer in Berlin, and exported each one's CSV file. They
// have late marks, added work, replaced uploads, a worksheet, and a chosen attempt in a repository.
it.each(['canvas', 'moodle', 'folder'])(
  'keeps the grades of a %s week with unversioned uploads',
  async (week) => {
    await unpack(
      join(courseRoot, 'classroom/store/testing/unversioned-uploads.tar.gz'),
      join(root, 'term'),
    );
    out = `term/${week}`;
    // That release rounded the delay in its sentence, and lacked the last column.
    const omitDelays = (csv: string) => csv.replace(/Submitted .+ late:/g, 'Submitted late:');
    const toReleased = (csv: string) => omitDelays(csv).replace(/,[^,\r\n]*$/gm, '');
    const expected = omitDelays(readFileSync(join(root, `${out}.csv`), 'utf8'));
    const opened = await exportCsv();
    expect(toReleased(opened.out)).toBe(expected);
    expect(await run('grade', '--sandbox', 'auto')).toMatchObject({ code: opened.code });
    expect(toReleased((await exportCsv()).out)).toBe(expected);
  },
);
