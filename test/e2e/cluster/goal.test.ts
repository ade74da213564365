import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { ClientProgram } from '../../../cluster/servers/http/testing/client-program.ts';
import { coursePath, readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { seedVerdicts } from '../../support/seed-verdicts.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-goal-'));
const workspace = join(folder, 'my-cluster');
const goal = (...args: string[]) => course(workspace, ['cluster', 'goal', ...args]);

beforeAll(() => {
  course(folder, ['init']);
  const { code, err } = course(workspace, ['cluster', 'up']);
  expect(err).toBe('');
  expect(code).toBe(0);
});
afterAll(() => {
  course(workspace, ['cluster', 'down']);
  rmSync(folder, { recursive: true, force: true });
});

it("reports a usage error for a goal that doesn't exist or isn't set up", () => {
  expect(goal('harbour')).toMatchObject({ code: 2, err: expect.stringContaining('harbor') });
  expect(goal('--check')).toMatchObject({ code: 2, err: expect.stringContaining('name') });
  expect(goal('harbor', '--check')).toMatchObject({
    code: 2,
    err: expect.stringContaining('npx course cluster goal harbor'),
  });
});

it('shows hints in order, and starts over when the goal is set up again', () => {
  expect(goal('harbor', '--hint').out).toContain('hint 1 of 3');
  expect(goal('harbor', '--hint').out).toContain('hint 2 of 3');
  expect(goal('harbor', '--no-wait')).toMatchObject({ code: 0, err: '' });
  expect(goal('harbor', '--hint').out).toContain('hint 1 of 3');
});

const kubectlPath = (await findClients(newest))?.kubectl;

it.runIf(kubectlPath)("records a goal as reached once it's solved with kubectl", async () => {
  expect(goal('harbor', '--no-wait').out).toContain('To start over');
  expect(goal('harbor', '--check')).toMatchObject({
    code: 1,
    out: expect.stringMatching(/Not yet.*To start over/s),
  });
  const kubeconfig = readFileSync(join(workspace, '.course', 'cluster', 'kubeconfig'), 'utf8');
  const patch = ['-p', '{"metadata":{"finalizers":null}}', '--type=merge'];
  const kubectl = new ClientProgram(kubectlPath!, kubeconfig);
  const patched = await kubectl.run(['-n', 'harbor', 'patch', 'configmap', 'aurora', ...patch]);
  rmSync(kubectl.home, { recursive: true });
  expect(patched).toMatchObject({ code: 0, err: '' });
  expect(goal('harbor', '--check')).toMatchObject({
    code: 0,
    out: expect.stringContaining('What happened'),
  });
  expect(goal().out).toContain('✓ harbor');
  expect(goal().out).toMatch(/\b1 of \d+ reached/);
});

it('--leave removes the goal from the cluster but keeps it marked as reached', () => {
  goal('--leave');
  const before = goal().out;
  goal('harbor', '--no-wait');
  // With kubectl, the previous test has reached the goal, and another attempt keeps that mark.
  expect(goal().out).toMatch(new RegExp(`${kubectlPath ? '✓' : '▸'} harbor.*\\n +in progress`));
  expect(goal('--leave')).toMatchObject({ code: 0, err: '' });
  expect(goal('harbor', '--check').code).toBe(2);
  expect(goal().out).toBe(before);
});

it("makes a built milestone's ending the next step when it starts, so nothing offers to replace it", async () => {
  const milestone = coursePath.later.find((each) => each.goal === 'florist')!;
  const exercises = readCatalog(courseRoot).filter(({ id }) => milestone.exercises.includes(id));
  for (const { answerKey, file } of exercises)
    cpSync(join(answerKey, 'reference.ts'), join(workspace, file));
  await seedVerdicts(workspace, exercises);
  const readNext = () => JSON.parse(course(workspace, ['list', '--json']).out).nextStep;
  expect(readNext().kind).toBe('exercise');
  expect(goal('florist', '--no-wait').code).toBe(0);
  onTestFinished(() => void goal('florist', '--leave'));
  expect(readNext()).toMatchObject({ kind: 'checkpoint' });
});
