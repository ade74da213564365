import { spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { shop } from '../../../cluster/goals/concierge/rules.ts';
import { trials } from '../../../cluster/goals/concierge/trials.ts';
import { getThrowawayCluster } from '../../../cluster/index.ts';
import { builtFile, courseVersion } from '../../../grader/index.ts';
import { findWorkspace, markGoalReached, openProgress } from '../../../learner/index.ts';
import { createCleanEnvironment } from '../../support/clean-environment.ts';
import { hasExited } from '../../support/live-workspace.ts';
import { nightly } from '../../support/nightly.ts';
import { writeController } from './project.ts';
import { variants } from './variants.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-concierge-'));
const workspace = join(folder, 'my-cluster');
const dir = join(workspace, 'concierge');
const run = join(dir, 'run');

function goal(...args: string[]) {
  const { code, out, err } = course(workspace, ['cluster', 'goal', 'concierge', ...args]);
  return { code, text: (out + err).replaceAll(/\s+/g, ' ') };
}

function writeVariant(name: string) {
  writeController(dir, variants.find((variant) => variant.name === name)!.edits);
}

beforeAll(() => {
  course(folder, ['init']);
  expect(goal('--no-wait').code).toBe(0);
});
beforeEach(() => {
  rmSync(run, { force: true });
  writeController(dir);
});
afterAll(async () => {
  await (await getThrowawayCluster(workspace)).remove();
  rmSync(folder, { recursive: true, force: true });
});

it('names the namespace that the trials use', () => {
  expect(goal('--no-wait').text).toContain(`-n ${shop}`);
});

it('says what to do without a `run` that it can start', () => {
  chmodSync(run, 0o644);
  expect(goal('--check')).toEqual({ code: 1, text: expect.stringContaining('chmod +x') });
  rmSync(run);
  expect(goal('--check').text).toContain('There is no file `concierge/run`.');
});

it('only starts `run` for a test, and keeps it when the goal is continued', () => {
  const script = '#!/bin/sh\ntouch started\n';
  writeFileSync(run, script);
  expect(goal('--no-wait').code).toBe(0);
  expect(existsSync(join(dir, 'started'))).toBe(false);
  expect(readFileSync(run, 'utf8')).toBe(script);

  expect(goal('--check').text).toContain('Your controller exited before it sent a request.');
  expect(existsSync(join(dir, 'started'))).toBe(true);
});

it.runIf(process.platform === 'linux')("ends the controller's children too", async () => {
  writeVariant('derives-the-code-from-the-holder');
  const script = [
    '#!/bin/sh',
    "(trap '' TERM; sleep 600) & echo $! > children",
    'env -i setsid sleep 600 & echo $! >> children',
    '(setsid sleep 600 & echo $! >> children)',
    'node controller.ts',
  ];
  writeFileSync(run, script.join('\n'));
  const bystander = spawn('sleep', ['600'], { cwd: dir });
  onTestFinished(() => void bystander.kill());
  expect(goal('--check').text).toContain('ada got its old code back');
  const pids = readFileSync(join(dir, 'children'), 'utf8').trim().split('\n').map(Number);
  await expect.poll(() => pids.map(hasExited)).toEqual([true, true, true]);
  expect(hasExited(bystander.pid!)).toBe(false);
});

it.runIf(process.platform === 'linux')("ends the controller's daemon if it's killed", async () => {
  const path = join(dir, 'daemon');
  writeFileSync(run, "#!/bin/sh\n(setsid sh -c 'echo $$ > daemon; exec sleep 600' &)\nsleep 600");
  const args = [builtFile('course.js'), 'cluster', 'goal', 'concierge', '--check'];
  const check = spawn(process.execPath, args, {
    cwd: workspace,
    env: createCleanEnvironment(),
    stdio: 'ignore',
  });
  onTestFinished(() => void check.kill());
  await expect.poll(() => readFileSync(path, 'utf8'), { timeout: 200_000 }).toMatch(/\d\n/);
  check.kill('SIGKILL');
  await expect.poll(() => hasExited(Number(readFileSync(path, 'utf8')))).toBe(true);
});

it('begins with the trial that failed last time', () => {
  writeVariant('stamps-the-status-on-every-event');
  expect(goal('--check').text).toContain('Trial 3 of 5: nothing needs to change');
  expect(goal('--check').text).toContain('Trial 1 of 5: nothing needs to change');
});

it('starts a cluster that has stopped, and runs the test', () => {
  course(workspace, ['cluster', 'down']);
  writeFileSync(run, '#!/bin/sh\n');
  expect(goal('--check')).toEqual({ code: 1, text: expect.stringContaining('exited before') });
});

it("exits with 2 if the trials can't run", async () => {
  const { kubeconfig } = await getThrowawayCluster(workspace);
  const text = readFileSync(kubeconfig, 'utf8');
  onTestFinished(() => writeFileSync(kubeconfig, text));
  writeFileSync(kubeconfig, '{}');
  expect(goal('--check')).toEqual({ code: 2, text: expect.stringContaining('returned an error') });
});

// It sweeps twice.
const slow = { ...nightly, timeout: 600_000 };

it('lets the model solution finish, and leaves a report and its permissions', slow, () => {
  writeVariant('removes-every-finalizer');
  expect(goal('--check')).toEqual({ code: 1, text: expect.stringContaining('Stage 2 complete') });
  expect(existsSync(join(dir, 'REPORT.md'))).toBe(false);

  // An edit could have broken what the first two stages tested.
  writeController(dir);
  const lastTrial = `Trial ${trials.length} of ${trials.length}`;
  expect(goal('--check')).toEqual({ code: 0, text: expect.stringContaining(lastTrial) });
  const report = readFileSync(join(dir, 'REPORT.md'), 'utf8');
  expect(report.match(/\| survived \|/g)).toHaveLength(trials.length);
  expect(readFileSync(join(dir, 'rbac.yaml'), 'utf8')).toContain('kind: ClusterRole');
});

it('checks a finished project again, which stays finished if that fails', () => {
  goal('--leave');
  const found = findWorkspace({ from: workspace, courseVersion });
  openProgress(found).update((before) => markGoalReached(before, 'concierge', 1));
  const report = join(dir, 'REPORT.md');
  writeFileSync(report, 'An earlier report');
  writeVariant('derives-the-code-from-the-holder');
  expect(goal('--check')).toEqual({ code: 1, text: expect.stringContaining('its old code back') });
  expect(course(workspace, ['cluster', 'goal']).out).toContain('✓ concierge');
  expect(readFileSync(report, 'utf8')).toBe('An earlier report');
});

it('takes a finished project through all stages with one command', nightly, () => {
  goal('--leave');
  const stages = /Stage 1 complete.*Stage 2 complete.*Stage 3 of 3/;
  expect(goal('--check')).toEqual({ code: 0, text: expect.stringMatching(stages) });
});
