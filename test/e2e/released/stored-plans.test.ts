// Teachers repeat their `class plan` command in the middle of a term, and after an upgrade.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';

type Files = Record<string, string>;

/** The files that a release wrote for a command, by name. */
interface StoredPlan {
  readonly release: string;
  readonly command: string;
  readonly files: Files;
}

const archive = readFileSync(join(import.meta.dirname, 'stored-plans.json.gz'));
const plans: StoredPlan[] = JSON.parse(gunzipSync(archive).toString());
const byMilestone = plans.find(({ command }) => command.endsWith('--milestones 19,11'))!;

let root: string;
const getPath = (name = '') => join(root, 'assignments', name);
const run = (command: string) => runCourseInProcess(root, command.split(' '));

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'stored-plans-'));
  mkdirSync(getPath());
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function writeFiles(files: Files): void {
  for (const [name, text] of Object.entries(files)) writeFileSync(getPath(name), text);
}

function readFiles(): Files {
  const names = readdirSync(getPath());
  return Object.fromEntries(names.map((name) => [name, readFileSync(getPath(name), 'utf8')]));
}

function editPoints(files: Files): Files {
  const edited = files['week-01.json']!.replace(/"start\/warm-up": \d+/, '"start/warm-up": 99');
  return { ...files, 'week-01.json': edited };
}

it.each(plans)('keeps the files that $release wrote for $command', async ({ command, files }) => {
  writeFiles(files);
  expect(await run(command)).toMatchObject({ code: 0, err: '' });
  expect(readFiles()).toEqual(files);
});

it.each([plans[0]!, byMilestone])(
  'stops at a file of $release whose points the teacher changed',
  async ({ command, files }) => {
    writeFiles(editPoints(files));
    expect(await run(command)).toMatchObject({
      code: 2,
      err: expect.stringContaining(`different content: ${join('assignments', 'week-01.json')}.`),
    });
    expect(readFiles()).toEqual(editPoints(files));
  },
);

it('restores an edited file with --force, without changing which attempt counts', async () => {
  writeFiles(editPoints(byMilestone.files));
  await run(`${byMilestone.command} --force`);
  expect(readFiles()).toEqual(byMilestone.files);
});

it('extends a plan under the rule that it started with, and says so', async () => {
  writeFiles(byMilestone.files);
  const { out } = await run(`${byMilestone.command} --weeks 6`);
  expect(readFiles()).toEqual({
    ...byMilestone.files,
    'week-06.json': expect.not.stringContaining('attempts'),
  });
  expect(out).toContain('This plan still counts the last attempt');
});

it("counts the best attempt once next term's plan replaces it", async () => {
  writeFiles(byMilestone.files);
  await run(`${byMilestone.command.replace('2027-01-11', '2027-09-06')} --force`);
  for (const text of Object.values(readFiles())) expect(JSON.parse(text).attempts).toBe('best');
});
