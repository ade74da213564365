// Grades a few learners end to end for each download layout, using only the CLI, the download and a
// roster.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import {
  type DownloadPlatform,
  downloadWriters,
  type Person,
} from '../../../classroom/testing/fake-downloads.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { getSandboxReport } from '../../../grader/index.ts';

reuseGradings();

const id = 'scheduler/taints-tolerations';
const referenceSource = readFileSync(
  join(courseRoot, 'grader', 'answer-keys', id, 'reference.ts'),
  'utf8',
);
const stubSource = readFileSync(join(courseRoot, 'exercises', id, 'stub.ts'), 'utf8');
const hasBubblewrap = (await getSandboxReport()).strength === 'bubblewrap';

const people: readonly Person[] = [
  ['Ann', 'Example', { [`${id}.ts`]: referenceSource }],
  ['Ben', 'Muster', { 'taints-tolerations (1).ts': referenceSource }],
  ['Cy', 'Doe', { [`${id}.ts`]: stubSource }],
  ['Dan', 'Roe', null],
].map(([first, last, files], i) => {
  const login = String(first).toLowerCase();
  const numbers = { number: `00${i + 1}`, canvas: 41_000 + i, participant: 900 + i };
  return { first, last, login, github: login, files, ...numbers } as Person;
});

describe.skipIf(!hasBubblewrap)('grading a download with a roster', () => {
  const root = mkdtempSync(join(tmpdir(), 'downloads '));
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  it.each(Object.keys(downloadWriters) as DownloadPlatform[])(
    'produces the expected grades (%s)',
    async (shape) => {
      const dir = join(root, shape);
      const download = join(dir, 'in');
      const out = join(dir, 'in', 'results');
      mkdirSync(download, { recursive: true });
      await downloadWriters[shape](download, people);
      const rows = people.map(
        (one) => `${Number(one.number)},${one.first} ${one.last},${one.login}`,
      );
      writeFileSync(join(download, 'roster.csv'), `id,name,login\n${rows.join('\n')}\n`);
      const due = { due: '2026-11-03T00:00:00Z', late: { percentPerDay: 10 } };
      const assignment = { exercises: { [id]: 10 }, ...due };
      writeFileSync(join(download, 'assignment.json'), JSON.stringify(assignment));
      await runClass('grade', download, '--out', out, '--roster', join(download, 'roster.csv'));
      const { learners } = JSON.parse(await runClass('export', '--out', out, '--format', 'json'));
      const totals = learners.map((row: { id: string; total: number }) => [row.id, row.total]);
      expect(totals).toEqual([
        ['1', 10],
        ['2', 10],
        ['3', 0],
        ['4', 0],
      ]);
    },
  );
});

async function runClass(...args: string[]): Promise<string> {
  const { code, out, err } = await runCourseInProcess(tmpdir(), ['class', ...args]);
  expect(code, out + err).toBe(0);
  return out;
}
