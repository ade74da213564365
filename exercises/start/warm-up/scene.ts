import type { Node, Pod } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import { awaitReady, type Scene, type Stage, tellPlaces, webSpec } from '#scene';

const exercise = 'start/warm-up';
const names = ['web-1', 'web-2', 'web-3'];

/** `chooseNode` is the scheduler of three Pods. */
export const scene: Scene = {
  listens: { [exercise]: ['chooseNode'] },
  async play(stage) {
    await addBrokenNode(stage);
    await stage.step(
      'The scene creates three Pods. The usual scheduler leaves them alone, so your function must choose their nodes.',
      `kubectl run web-1 --image=web --overrides='{"spec":{"schedulerName":"you"}}'`,
    );
    for (const name of names) {
      const spec = { ...webSpec(), schedulerName: 'you' };
      await stage.cluster.create('pods', { metadata: { name }, spec });
      await place(stage, name);
    }
    stage.seen(tellPlaces(await awaitReady(stage, names.length)));
    return 'Your function has placed three real Pods. Outside of this scene, the scheduler does this job.';
  },
};

/** A node without a kubelet. Its taint keeps other Pods away. */
async function addBrokenNode(stage: Stage): Promise<void> {
  await stage.step(
    'The scene adds the node "broken". It has no Pods, but it is not ready.',
    'kubectl get nodes',
  );
  await stage.cluster.create('nodes', {
    metadata: { name: 'broken', labels: stage.labels },
    spec: { taints: [{ key: 'course/scene', effect: 'NoSchedule' }] },
  });
}

async function place(stage: Stage, name: string): Promise<void> {
  await stage.call(exercise, 'chooseNode', await readLoads(stage));
  const { result: node } = await stage.show<[NodeLoad[]], string | null>(
    'chooseNode',
    ({ args: [nodes], result }) => ({
      asked: `chooseNode(${nodes.map(tellLoad).join(', ')})`,
      answered: JSON.stringify(result),
      meaning: result ? `Pod ${name} goes to ${result}.` : `Pod ${name} must wait.`,
    }),
  );
  if (!node) return;
  await stage.cluster.request({
    method: 'POST',
    url: `/api/v1/namespaces/${stage.namespace}/pods/${name}/binding`,
    body: { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target: { name: node } },
  });
}

async function readLoads({ cluster }: Stage): Promise<NodeLoad[]> {
  const all = await cluster.request<{ items: Pod[] }>({ method: 'GET', url: '/api/v1/pods' });
  return (await cluster.list('nodes')).map((node) => ({
    name: node.metadata.name,
    pods: all!.items.filter(({ spec }) => spec?.nodeName === node.metadata.name).length,
    ready: isReady(node),
  }));
}

function isReady({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
}

function tellLoad({ name, pods, ready }: NodeLoad): string {
  return `${name}: ${ready ? `${pods} ${pods === 1 ? 'Pod' : 'Pods'}` : 'not ready'}`;
}
