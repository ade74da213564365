// One cluster of an ordinary user whose bubblewrap is forbidden: the manual's first example, the warnings, and each goal.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  canIsolatePods,
  findCluster,
  type Goal,
  loadRules,
  readGoals,
  setUpGoal,
} from '../../../cluster/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findOnPath } from '../../../grader/sandbox/host.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { TrialCluster } from './trial-cluster.ts';

const kubectl = (await findClients(newest))?.kubectl ?? '';
const hasTools = kubectl !== '' && Boolean(findOnPath('curl'));
if (!hasTools)
  console.warn('SKIPPED: a cluster without bubblewrap, because kubectl or curl is missing');

/** A throwaway goal would break the cluster for those after it. A task that builds has no plays.ts. */
const goals = readGoals(courseRoot).filter(
  ({ kind, throwaway }) => kind === 'repair' && !throwaway,
);

describe.skipIf(!hasTools)('without bubblewrap', () => {
  let trial: TrialCluster;
  beforeAll(() => {
    trial = new TrialCluster(kubectl, false);
  });
  afterAll(() => trial.close());

  async function see(command: string, ...shows: string[]): Promise<void> {
    expect(await trial.type([{ command, shows }])).toBeNull();
  }

  it('the first example of the manual works', async () => {
    const manual = readFileSync(join(courseRoot, 'docs/cluster.md'), 'utf8');
    const [, example = ''] = manual.split('```');
    for (const [command] of example.matchAll(/^kubectl [^#\n]*/gm)) await see(command.trim());
    await see(
      "curl $(kubectl get service web -o 'jsonpath={.spec.clusterIP}')",
      'web-… answers GET /',
    );
  });

  it('doctor starts a Pod, and has a command for Ubuntu', async () => {
    await see(
      'npx course doctor',
      "- pods a Pod started and responded. Pods aren't isolated…",
      'To do: … sudo …',
    );
  });

  it('kubectl warns of what is not confined, and of what is not at its place', async () => {
    await see(
      'kubectl run own --image=busybox -- sleep 600',
      `Warning: commands in container "own" aren't sandboxed…`,
    );
    await see(
      'kubectl exec deployment/web -- echo hello',
      "Warning: this command isn't sandboxed…",
      'hello',
    );
    const container = {
      name: 'c',
      image: 'nginx',
      workingDir: '/data',
      volumeMounts: [{ name: 'v', mountPath: '/data' }],
    };
    const spec = { containers: [container], volumes: [{ name: 'v', emptyDir: {} }] };
    await see(
      `kubectl run files --image=nginx --overrides='${JSON.stringify({ spec })}'`,
      'Warning: …/data at $POD_FILES/data',
      'Warning: …ignores spec.containers.workingDir',
    );
    await see(
      'kubectl run plain --image=http-echo -- -text=hi 2>&1 | head -1',
      'pod/plain created',
    );
    await see('kubectl delete deployments,pods --all --now');
  });

  it.each(goals.filter((goal) => !needsBubblewrap(goal)))(
    'the goal $name is reached by its solution',
    (goal) => playSolution(goal, trial),
  );
});

const confined = goals.filter(needsBubblewrap);

describe.runIf(hasTools && confined.length > 0 && (await canIsolatePods()))(
  'with bubblewrap',
  () => {
    let trial: TrialCluster;
    beforeAll(() => {
      trial = new TrialCluster(kubectl);
    });
    afterAll(() => trial.close());

    it.each(confined)('the goal $name is reached by its solution', (goal) =>
      playSolution(goal, trial),
    );
  },
);

function needsBubblewrap({ needs = [] }: Goal): boolean {
  return needs.includes('bubblewrap');
}

async function playSolution(goal: Goal, trial: TrialCluster): Promise<void> {
  const { request, accessContainer } = (await findCluster(trial.workspace))!;
  const player = { meanwhile: async () => {} };
  const pause = () => sleep(250).then(() => player.meanwhile());
  const rules = await loadRules(goal.name);
  const cluster = await setUpGoal(goal, rules, { ask: request, accessContainer, pause });
  const { solution } = await import(`../../../cluster/goals/${goal.name}/plays.ts`);
  await solution(cluster, player);
  const isReached = async () => (await rules.check(cluster)) === undefined;
  expect(await cluster.waitFor(isReached, 600), await rules.check(cluster)).toBe(true);
}
