import { appendFileSync, copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import type { SceneEvent } from '../../cluster/index.ts';
import { readCatalog, readHints, secretFiles } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { createTempDir } from '../../learner/testing/temporary-course.ts';
import { seedVerdicts } from '../../test/support/seed-verdicts.ts';
import { course } from '../testing/course-process.ts';

const catalog = readCatalog(courseRoot);
const lease = catalog.find(({ id }) => id === 'etcd/lease')!;
let workspace: string;

beforeEach(() => {
  const dir = createTempDir();
  course(dir, ['init', 'my-cluster']);
  workspace = join(dir, 'my-cluster');
});

const run = (...args: string[]) => course(workspace, args);

function solve(id: string): void {
  const { answerKey, file } = catalog.find((each) => each.id === id)!;
  copyFileSync(join(answerKey, secretFiles.reference), join(workspace, file));
}

async function passCorePath(except?: string): Promise<void> {
  const exercises = catalog.filter(({ id, heart }) => heart && id !== except);
  for (const { id } of exercises) solve(id);
  await seedVerdicts(workspace, exercises);
}

function showLastHint(groupIndex: number): string {
  const { group, levels } = readHints(lease).at(groupIndex)!;
  return run('hint', lease.id, `${levels.length}`, '--group', group).out;
}

it.each([
  ['controllers/deployment-rollout', /npx course simulate controllers\/deployment-rollout/],
  ['etcd/lease', /npx course read etcd\/leases\n.*npx course cluster up/],
])('a pass of %s offers what shows it at work', (id, offer) => {
  solve(id);
  expect(run('grade', id).out).toMatch(offer);
});

it("a last hint unlocks the solution and says how to move on, but doesn't touch the file", () => {
  const readFile = (): string => readFileSync(join(workspace, lease.file), 'utf8');
  const before = readFile();
  expect(run('hint', lease.id).out).not.toContain('Still stuck?');
  expect(run('solution', lease.id).code).toBe(2);
  expect(showLastHint(0)).toMatch(
    /Later steps.*course solution etcd\/lease\nMove on: npx course read /s,
  );
  expect(run('solution', lease.id).code).toBe(0);
  expect(showLastHint(-1)).not.toContain('Later steps');
  expect(readFile()).toBe(before);
});

it('after the core path, passing an exercise chooses its milestone', async () => {
  await passCorePath();
  const listNext = (): unknown => JSON.parse(run('list', '--json').out).nextStep;
  expect(listNext()).toEqual({ kind: 'checkpoint', id: 'controllers/informer-workqueue' });
  solve('controllers/pv-binder');
  expect(run('grade', 'controllers/pv-binder').out).toContain(
    'Next: npx course read controllers/statefulsets',
  );
  expect(listNext()).toEqual({ kind: 'lesson', id: 'controllers/statefulsets' });
});

it('an assigned exercise points to the teacher, and only --unlock shows its solution', () => {
  writeFileSync(join(workspace, 'assignment.json'), JSON.stringify({ exercises: [lease.id] }));
  const hint = showLastHint(0);
  expect(hint).toContain('ask your teacher');
  expect(hint).not.toContain('course solution');
  expect(run('solution', lease.id)).toMatchObject({ code: 2, out: '' });
  expect(run('solution', lease.id, '--unlock').code).toBe(0);
});

it('the finale credits only the files that pass, and names the others', () => {
  const own = 'scheduler/node-resources-fit';
  solve(own);
  writeFileSync(join(workspace, 'etcd/watch.ts'), 'export class {');
  const { code, out } = run('scene', 'finale', '--json');
  const events: SceneEvent[] = out
    .trim()
    .split('\n')
    .map((row) => JSON.parse(row));
  const calls = events.filter((event) => event.kind === 'call');
  expect(events.at(-1)).toMatchObject({ text: expect.stringContaining('you wrote 1 of them') });
  expect(code).toBe(0);
  expect(calls).toHaveLength(8);
  expect(calls.filter(({ stoodIn }) => !stoodIn)).toMatchObject([{ exercise: own }]);
  expect(calls[0]!.picture!.parts.filter(({ mine }) => mine)).toMatchObject([
    { name: 'scheduler' },
  ]);
  for (const { exercise, meaning } of calls.filter(({ stoodIn }) => stoodIn))
    expect(meaning).toBe(`The reference solution stands in for ${exercise}.`);
});

it('the finale takes someone who is stuck in the last core exercise on to the milestones', async () => {
  const last = 'controllers/informer-workqueue';
  await passCorePath(last);
  appendFileSync(join(workspace, `${last}.ts`), 'export const attempt = 1;\n');
  run('grade', last);
  expect(run('list').out).not.toContain('Roll out without downtime');
  expect(run('scene', 'finale').out).toMatch(/you\swrote\s7\s.*Move on: npx course list/s);
  expect(run('list').out).toContain('Roll out without downtime');
});
