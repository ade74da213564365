import { type NodeInfo, type Pod, quantityMilliValue, type Status } from 'course/kit';
import { awaitReady, type Scene, type Stage, tellPlaces, webSpec, wordFilter } from '#scene';

/** More verdicts for one Pod would fill the screen. */
const mostNodes = 3;

/** One Pod fills a node, the next one fits only elsewhere, and the last one fits nowhere. */
export const scene: Scene = {
  listens: { 'scheduler/node-resources-fit': ['filterResources', 'scoreLeastAllocated'] },
  async play(stage) {
    const rooms = await measureRooms(stage);
    // Each Pod fits in free room, or on no node at all. So the scheduler never evicts a Pod of the learner.
    const [most = 0, second] = rooms.map(({ free }) => free).sort((a, b) => b - a);
    await createPod(stage, 'first', most * 0.75);
    await showChoice(stage, rooms.length);
    const placed = await awaitReady(stage, 1);
    stage.seen(tellPlaces(placed));
    if (second !== undefined) {
      await createPod(stage, 'second', second * 0.75);
      await showVerdicts(stage, 'second', rooms.length);
      const pods = await awaitReady(stage, 2);
      stage.seen(tellPlaces(pods.filter(({ metadata }) => metadata.name === 'second')));
    }
    await createPod(stage, 'giant', 64_000);
    await showVerdicts(stage, 'giant', rooms.length);
    stage.seen(`Pod giant stays Pending: ${await awaitRefusal(stage)}`);
    return 'The scheduler asks your file about each new Pod in your cluster.';
  },
};

/** The thousandths of a CPU that are free on each node that takes Pods. */
async function measureRooms({ cluster }: Stage): Promise<{ free: number }[]> {
  const all = await cluster.request<{ items: Pod[] }>({ method: 'GET', url: '/api/v1/pods' });
  const nodes = (await cluster.list('nodes')).filter(({ spec }) => !spec?.taints?.length);
  return nodes.map(({ metadata, status }) => {
    const used = all!.items
      .filter(({ spec }) => spec?.nodeName === metadata.name)
      .flatMap(({ spec }) => [...spec!.containers, ...(spec!.initContainers ?? [])])
      .reduce((sum, { resources }) => sum + quantityMilliValue(resources?.requests?.cpu ?? '0'), 0);
    return { free: Math.max(0, quantityMilliValue(status?.allocatable?.cpu ?? '0') - used) };
  });
}

async function createPod(stage: Stage, name: string, thousandths: number): Promise<void> {
  const cpu = String(Math.floor(thousandths / 100) / 10);
  await stage.step(
    `The scene creates the Pod "${name}", which requests ${cpu} CPUs.`,
    `kubectl run ${name} --image=web --dry-run=client -o yaml | kubectl set resources --local -f - --requests=cpu=${cpu} -o yaml | kubectl create -f -`,
  );
  const spec = webSpec({ resources: { requests: { cpu } } });
  await stage.cluster.create('pods', { metadata: { name }, spec });
}

/** The scheduler needs no scores if there is only one node. */
async function showChoice(stage: Stage, nodes: number): Promise<void> {
  if (nodes === 1) return showVerdicts(stage, 'first', nodes);
  await stage.show<[Pod, NodeInfo[]], number[]>(
    'scoreLeastAllocated',
    ({ args: [pod, infos], result }) => ({
      asked: `scoreLeastAllocated(Pod ${pod.metadata?.name}, ${infos.length} nodes)`,
      answered: infos.map(({ node }, i) => `${node.metadata?.name}: ${result[i]}`).join(', '),
      meaning: 'The scheduler prefers a node with the highest score.',
    }),
  );
}

async function showVerdicts(stage: Stage, pod: string, nodes: number): Promise<void> {
  for (let shown = 0; shown < Math.min(nodes, mostNodes); shown++)
    await stage.show<[Pod, NodeInfo], Status>('filterResources', (call) =>
      call.args[0].metadata?.name === pod ? wordFilter(call) : undefined,
    );
}

function awaitRefusal(stage: Stage): Promise<string> {
  return stage.until('the reason why the Pod "giant" has no node', async () => {
    const giant = (await stage.cluster.list('pods')).find((pod) => pod.metadata.name === 'giant');
    const scheduled = giant?.status?.conditions?.find(({ type }) => type === 'PodScheduled');
    return scheduled?.message?.split(' preemption:')[0];
  });
}
