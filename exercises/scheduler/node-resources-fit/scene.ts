import type { NodeInfo, Pod, PodSpec } from 'course/kit';
import {
  type Call,
  joinWithAnd,
  listPods,
  type Mismatch,
  msg,
  plural,
  type Scene,
  type Stage,
  t,
} from '#scene';
import { nextStep, seeStep } from './scene/advice.ts';
import { container, formatCpus, NodeTracker } from './scene/node-tracker.ts';

/**
 * Demonstrates the learner's resource filter and scoring. It spreads Pods over the nodes, fills the
 * nodes until a Pod has to wait, then creates Pods that request more than their first container
 * does. NodeTracker checks each placement, and the first wrong one ends the scene. CPU amounts are
 * in millicores.
 */
export const scene: Scene = {
  listens: { 'scheduler/node-resources-fit': ['filterResources', 'scoreLeastAllocated'] },
  referenceName: msg('scene::the filter'),
  async play(stage) {
    const nodes = await NodeTracker.measure(stage);
    if (nodes.maxFreeCpu < 1000)
      return {
        expected: t('a node with 1 free CPU'),
        actual: t('scene::there are none'),
        advice: t('Delete some of your Pods.'),
      };
    // The lowest priority keeps the scene's Pods from preempting the learner's.
    const metadata = { name: stage.namespace, labels: stage.labels };
    await stage.cluster.create('priorityclasses', { metadata, value: -(2 ** 31) });
    for (const act of [spreadPods, fillNodes, waitForRoom, addHiddenRequests]) {
      const mismatch = await act(stage, nodes);
      if (mismatch) return mismatch;
    }
    return t('The scheduler now calls your code for every new Pod in your cluster.');
  },
};

async function spreadPods(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  const cpu = roundCpu(nodes.maxFreeCpu / 4);
  const count = Math.min(3, nodes.freeCpuByNode.length);
  const overrides = JSON.stringify({ spec: { containers: [container('web', cpu)] } });
  await stage.step(
    plural(
      'The scene creates {count} Pod, each requesting {cpus}.',
      'The scene creates {count} Pods, each requesting {cpus}.',
      count,
      { cpus: formatCpus(cpu) },
    ),
    `kubectl run web-1 --image=web --overrides='${overrides}'`,
  );
  for (let number = 1; number <= count; number++) {
    const name = `web-${number}`;
    await nodes.create({ name, cpu });
    if (number === 2) await showScores(stage, nodes, name);
    const mismatch = await nodes.checkPlacement({ name, cpu }, number === 1);
    if (mismatch) return mismatch;
    const node = nodes.findNodeOf(name);
    if (nodes.isPristine && node && node.pods.length > 1)
      return {
        expected: t('{name} on an empty node', { name }),
        actual: t('it went to {node}, which had less room', { node: node.name }),
        ...seeStep(4),
      };
  }
  return undefined;
}

async function showScores(stage: Stage, nodes: NodeTracker, name: string): Promise<void> {
  await stage.watch(
    () => nodes.isDecided(name),
    ({ name: functionName, args: [pod, infos], result }: Call<[Pod, NodeInfo[]], number[]>) => {
      if (functionName !== 'scoreLeastAllocated' || pod.metadata?.name !== name) return undefined;
      return {
        asked: `scoreLeastAllocated(${name}, nodes)`,
        answered: infos.map(({ node }, at) => `${node.metadata?.name}: ${result?.[at]}`).join(', '),
        meaning: t('The scheduler picks a node with the highest score.'),
      };
    },
  );
}

async function fillNodes(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  await stage.step(
    t('The next Pods request exactly the CPU that is left.'),
    'kubectl describe nodes',
  );
  for (const [at, { free }] of nodes.freeCpuByNode.filter(({ free }) => free > 0).entries()) {
    const scenePod = { name: `big-${at + 1}`, cpu: free };
    await nodes.create(scenePod);
    const mismatch = await nodes.checkPlacement(scenePod, at === 0);
    if (mismatch) return mismatch;
  }
  return undefined;
}

async function waitForRoom(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  const toDelete = nodes.findNodeOf('big-1')?.pods.map(({ name }) => name) ?? [];
  const late = { name: 'late', cpu: roundCpu(nodes.cpuOf(toDelete) / 2) };
  await stage.step(
    t('The nodes are full. The Pod "late" requests {cpus}.', { cpus: formatCpus(late.cpu) }),
    'kubectl describe pod late',
  );
  await nodes.create(late);
  const mismatch = await nodes.checkPlacement(late);
  if (mismatch || toDelete.length === 0) return mismatch;
  await stage.step(
    t('The scene deletes {pods} to make room.', { pods: joinWithAnd(toDelete) }),
    `kubectl delete pod ${toDelete.join(' ')}`,
  );
  for (const name of toDelete) await stage.cluster.delete('pods', name);
  await stage.watch(
    (picture) =>
      picture.waiting.length === 0 &&
      listPods(picture).every(({ name }) => !toDelete.includes(name)),
  );
  return nodes.checkPlacement(late);
}

/** Creates Pods whose first container fits on a node but whose total request doesn't. */
async function addHiddenRequests(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  stage.narrate(t('Every Pod so far is in the right place. The next ones are trickier to add up.'));
  const mainCpu = roundCpu(nodes.maxFreeCpu / 2);
  const extraCpu = roundCpu(nodes.maxFreeCpu);
  const web = container('web', mainCpu);
  const helper = container('helper', extraCpu);
  await stage.cluster.create('runtimeclasses', {
    metadata: { name: stage.namespace, labels: stage.labels },
    handler: 'vm',
    overhead: { podFixed: { cpu: `${extraCpu}m` } },
  });
  const cpus = { main: formatCpus(mainCpu), extra: formatCpus(extraCpu) };
  const scenePods: [name: string, step: 2 | 3, narration: string, Partial<PodSpec>][] = [
    [
      'pair',
      2,
      msg(
        'The Pod "pair" has a container that needs {main}, plus a second one that needs {extra}.',
      ),
      { containers: [web, helper] },
    ],
    [
      'mesh',
      3,
      msg('The Pod "mesh" has a container that needs {main}, plus a sidecar that needs {extra}.'),
      { initContainers: [{ ...helper, restartPolicy: 'Always' }] },
    ],
    [
      'vm',
      3,
      msg('The Pod "vm" has a container that needs {main}, plus overhead that needs {extra}.'),
      { runtimeClassName: stage.namespace },
    ],
  ];
  for (const [name, step, narration, spec] of scenePods) {
    await stage.step(t(narration, cpus), 'kubectl get pods -o wide');
    const advice = nextStep(step);
    const scenePod = {
      name,
      cpu: mainCpu + extraCpu,
      advice,
      spec: { containers: [web], ...spec },
    };
    await nodes.create(scenePod);
    const mismatch = await nodes.checkPlacement(scenePod);
    if (mismatch) return mismatch;
  }
  return undefined;
}

/** Rounds down to a tenth of a CPU, with a minimum of one tenth. */
function roundCpu(cpu: number): number {
  return Math.max(100, Math.floor(cpu / 100) * 100);
}
