import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { planDrill } from '../../../bin/commands/cluster/drill/plan-drill.ts';
import { findMissingPrerequisites } from '../../../bin/commands/cluster/goal/prerequisites.ts';
import { course } from '../../../bin/testing/course-process.ts';
import { readGoals } from '../../../cluster/index.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { hasTmux, openTerminal } from '../../support/tmux.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-drill-'));
const cwd = join(folder, 'my-cluster');
const env = { PATH: process.env.PATH, HOME: process.env.HOME };
const clusterArgs = (...args: string[]) => [builtFile('course.js'), 'cluster', ...args];
const runWithInput = (input: string, ...args: string[]) =>
  spawnSync(process.execPath, clusterArgs(...args), { cwd, env, input, encoding: 'utf8' });

const goals = readGoals(courseRoot);
const missingRequirements = findMissingPrerequisites(goals);

/** Returns the CLI arguments for a drill that contains only this goal. */
function drillArgsFor(name: string): string[] {
  const seed = Array.from({ length: 1000 }, (_, index) => index).find(
    (each) =>
      planDrill(goals, { goals: 1, seed: each }, missingRequirements).goals[0]?.name === name,
  );
  return ['drill', '--goals', '1', '--seed', String(seed)];
}

beforeAll(() => {
  course(folder, ['init']);
  expect(course(cwd, ['cluster', 'up'])).toMatchObject({ code: 0, err: '' });
});
afterAll(() => {
  course(cwd, ['cluster', 'down']);
  rmSync(folder, { recursive: true, force: true });
});

it('skipping a goal suggests its lesson and removes the goal from the cluster', () => {
  const { status, stdout } = runWithInput('skip\n', ...drillArgsFor('bakery'));
  expect(stdout).toMatch(/Result: 0 of 1 goal.*bakery +skipped.*Review: npx course read /s);
  expect(status).toBe(1);
  const { out } = course(cwd, ['cluster', 'get', 'namespaces']);
  expect(out).toContain('kube-system');
  expect(out).not.toContain('bakery');
});

const kubectl = (await findClients(newest))?.kubectl;

it.runIf(kubectl)(
  'the drill shell switches to a throwaway cluster, and a goal reached there counts',
  async () => {
    const listNamespaces = () =>
      runWithInput(`"${kubectl}" get namespaces\n`, 'shell', '--drill').stdout;
    const drill = spawn(process.execPath, clusterArgs(...drillArgsFor('town-hall')), { cwd, env });
    onTestFinished(() => void drill.kill());
    const exited = new Promise((resolve) => drill.once('exit', resolve));
    const started = new Promise((resolve) =>
      drill.stdout.on('data', (text) => String(text).includes('Not yet') && resolve(undefined)),
    );
    await Promise.race([started, exited]);
    expect(listNamespaces()).toContain('town-hall');
    course(cwd, ['cluster', 'start', 'scheduler']);
    expect(await exited).toBe(0);
    expect(course(cwd, ['cluster', 'goal']).out).toContain('✓ town-hall');
    expect(existsSync(join(cwd, '.course', 'throwaway', 'kubeconfig'))).toBe(false);
    expect(listNamespaces()).toContain('kube-system');
  },
);

it.runIf(kubectl && hasTmux() && !missingRequirements.includes('bubblewrap'))(
  'the checklist updates in place, so the task stays on a 24-row screen',
  async () => {
    const command = [process.execPath, ...clusterArgs(...drillArgsFor('bank'))].map(
      (word) => `'${word}'`,
    );
    const terminal = openTerminal(80, 24, cwd, command.join(' '));
    onTestFinished(() => terminal.close());
    await terminal.waitFor(/○ Block traffic to all other Pods.*hint, skip or stop/s);
    const policy = JSON.stringify({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'deny-all' },
      spec: { podSelector: {} },
    });
    runWithInput(`echo '${policy}' | "${kubectl}" -n bank create -f -\n`, 'shell');
    const screen = await terminal.waitFor(/✓ Block traffic to all other Pods.*hint, skip or stop/s);
    expect(screen).toContain('Goal 1 of 1');
    expect(screen.match(/Not yet/g)).toHaveLength(1);
    terminal.send('stop', 'Enter');
    await terminal.waitFor('ended with 1');
  },
);
