import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { findWorkspace, formatVersions, openProgress } from '../../learner/index.ts';
import { hasPassed, recordGrading } from '../../learner/progress/exercise-progress.ts';
import { createTempDir } from '../../learner/testing/temporary-course.ts';
import { appendVersion, getNextTime, openVersionLog } from '../../learner/versions/log.ts';
import { shareGrader } from '../testing/share-grader.ts';
import { Computer } from '../testing/two-computers.ts';

vi.mock('../../grader/type-check.ts', () => ({ findTypeErrors: async () => null }));
shareGrader();

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;
const { id, file } = exercise;
const reference = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
const sloppy = `for (n of [1]);\n${reference}`;
const sloppier = `${sloppy}// Done.\n`;
const blamesUpgrade = 'The code that last passed fails with this version of the course.';

let pc: Computer;
const getWorkspace = () => findWorkspace({ from: pc.dir });
const run = async (...args: string[]) => (await pc.course(...args)).out;

/** Records these texts as passing, as a release that didn't use strict mode would have. */
function passBeforeUpgrade(...texts: string[]): void {
  const log = openVersionLog(pc.dir, id);
  const score = { points: 100, maxPoints: 100 };
  for (const text of texts) {
    pc.write(file, text);
    appendVersion(log, new Map([[file, Buffer.from(text)]]), {
      at: getNextTime(log.read()),
      event: 'graded',
      score: { passed: true, ...score },
    });
  }
  openProgress(getWorkspace()).update((before) =>
    recordGrading(before, { exercise: id, status: 'passed', ...score }, 1),
  );
}

beforeEach(async () => {
  pc = new Computer(createTempDir(), '');
  vi.stubEnv('XDG_DATA_HOME', pc.dataDir);
  await run('init');
  return () => void vi.unstubAllEnvs();
});

it('shows the fix for a file that only passed in sloppy mode, and keeps the earlier pass', async () => {
  passBeforeUpgrade(sloppy);
  const out = await run('grade', id);
  expect(out).toMatch(/for \(const n\s+of \.\.\.\).*warm-up\.ts:1:/s);
  expect(out).not.toContain('--to passing');
  expect(hasPassed(openProgress(getWorkspace()).read(), id)).toBe(true);
});

it.each(['update', 'list'])('%s reports a lost pass until it is back', async (command) => {
  passBeforeUpgrade(reference, sloppy);
  for (const out of [await run(command), await run(command)]) {
    expect(out).toContain(`passed before, but don't now:\n  ${id}\n    ${blamesUpgrade}`);
    expect(out).toContain(`npx course reset ${id} --to passing`);
  }
  await run('reset', id, '--to', 'passing');
  expect(await run(command)).not.toContain('passed before');
});

it("doesn't blame the course for the learner's own edit, or warn about a stub", async () => {
  passBeforeUpgrade(reference);
  pc.write(file, sloppy);
  const out = await run('list');
  expect(out).toContain('--to passing');
  expect(out).not.toContain(blamesUpgrade);
  await run('reset', id, '--yes');
  expect(await run('list')).not.toContain('passed before');
});

it('restores the latest version that still passes, even before anything is regraded', async () => {
  passBeforeUpgrade(`// Older.\n${reference}`, reference, sloppy, sloppier);
  await run('reset', id, '--to', 'passing');
  expect(pc.read(file)).toBe(reference);
});

it("corrects the marks in the UI's list of versions, and keeps their order", async () => {
  passBeforeUpgrade(reference, sloppy, sloppier);
  await run('grade', id);
  const marks = formatVersions(getWorkspace(), exercise).map(({ passed }) => passed);
  expect(marks).toEqual([false, false, true]);
  pc.remove(file);
  await run('init', '--restore');
  expect(pc.read(file)).toBe(sloppier);
});

it('offers nothing if no version passes, but still restores the last one that did', async () => {
  passBeforeUpgrade(sloppy, sloppier);
  expect(await run('list')).not.toContain('--to passing');
  pc.remove(file);
  expect(await run('reset', id, '--to', 'passing')).toContain('and no other one does');
  expect(pc.read(file)).toBe(sloppier);
});
