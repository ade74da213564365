import type { Node, Pod } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import { listPods, mapPods, type Scene, type Stage, t, webSpec } from '#scene';

const exercise = 'start/warm-up';
const functionName = 'chooseNode';
const podNames = ['web-1', 'web-2', 'web-3', 'web-4', 'web-5', 'web-6'];

/** Uses the learner's `chooseNode` to schedule six Pods. */
export const scene: Scene = {
  listens: { [exercise]: [functionName] },
  async play(stage) {
    const parts = [{ name: functionName, mine: true }];
    stage.draw((picture) => ({ ...mapPods(picture, (pod) => ({ ...pod, mine: true })), parts }));
    await addBrokenNode(stage);
    await stage.step(
      t(
        'The scene creates six Pods that the default scheduler ignores, so your function has to pick their nodes.',
      ),
      `kubectl run web-1 --image=web --overrides='{"spec":{"schedulerName":"you"}}'`,
    );
    const spec = { ...webSpec(), schedulerName: 'you' };
    for (const name of podNames) await stage.cluster.create('pods', { metadata: { name }, spec });
    const mistakes: (string | undefined)[] = [];
    for (const name of podNames) mistakes.push(await schedulePod(stage, name));
    await stage.watch((picture) => listPods(picture).every(({ state }) => state !== 'starting'));
    const actual = mistakes.find(Boolean);
    if (actual) return { expected: t('each Pod on the ready node with the fewest Pods'), actual };
    return stage.isSimulated
      ? t("Your function placed six Pods. Outside this scene, that's the scheduler's job.")
      : t("Your function placed six real Pods. Outside this scene, that's the scheduler's job.");
  },
};

/** Adds a node without a kubelet. Its taint keeps other Pods off it. */
async function addBrokenNode(stage: Stage): Promise<void> {
  await stage.cluster.create('nodes', {
    metadata: { name: 'broken', labels: stage.labels },
    spec: { taints: [{ key: 'course/scene', effect: 'NoSchedule' }] },
  });
  await stage.step(
    t('The scene adds a node named "broken", which is empty but not ready.'),
    'kubectl get nodes',
  );
}

/**
 * Schedules one Pod with the learner's function. Returns what was wrong with the choice, if
 * anything.
 */
async function schedulePod(stage: Stage, name: string): Promise<string | undefined> {
  const loads = await readLoads(stage);
  await stage.call(exercise, functionName, loads);
  const findNode = (nodeName: unknown) => loads.find((each) => each.name === nodeName);
  const { result } = await stage.show(functionName, ({ result }) => ({
    asked: `chooseNode(${loads.map(formatLoad).join(', ')})`,
    answered: String(JSON.stringify(result)),
    meaning: findNode(result)
      ? t('Pod {name} goes to {node}.', { name, node: String(result) })
      : t('Pod {name} must wait.', { name }),
    arrow: { from: functionName, to: findNode(result)?.name ?? name, label: name },
  }));
  const node = findNode(result);
  if (!node)
    return t("{name} is still waiting, because {result} isn't a node name", {
      name,
      result: JSON.stringify(result),
    });
  await stage.cluster.request({
    method: 'POST',
    url: `/api/v1/namespaces/${stage.namespace}/pods/${name}/binding`,
    body: { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target: { name: node.name } },
  });
  if (!node.ready) return t('{name} went to a node that is not ready', { name });
  const better = loads.find(({ ready, pods }) => ready && pods < node.pods);
  return (
    better &&
    t('{name} went to {node} while {better} had fewer Pods', {
      name,
      node: node.name,
      better: better.name,
    })
  );
}

async function readLoads({ cluster }: Stage): Promise<NodeLoad[]> {
  const podList = await cluster.request<{ items: Pod[] }>({ method: 'GET', url: '/api/v1/pods' });
  return (await cluster.list('nodes')).map((node) => ({
    name: node.metadata.name,
    pods: podList!.items.filter(({ spec }) => spec?.nodeName === node.metadata.name).length,
    ready: isReady(node),
  }));
}

function isReady({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
}

function formatLoad({ name, pods, ready }: NodeLoad): string {
  return `${name}: ${ready ? pods : t('not ready')}`;
}
