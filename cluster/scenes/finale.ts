import type { NodeInfo, Pod, PutResponse, Status, WatchResponse } from 'course/kit';
import {
  type ActionsCall,
  awaitReady,
  type Call,
  createService,
  createServiceCommand,
  createWebCommand,
  podsWritten,
  type Scene,
  type Stage,
  servicePort,
  webDeployment,
  wordActions,
  wordFilter,
  wordRules,
  wordSync,
} from '#scene';

const onAdd = 'SharedInformer.addEventHandler.onAdd';

/** One Pod travels through all eight parts of the short way. */
export const scene: Scene = {
  listens: {
    'controllers/replicaset': ['ReplicaSetController.sync'],
    'apiserver/registry': ['Registry.create'],
    'etcd/mvcc-store': ['MvccStore.write.put'],
    'etcd/watch': ['WatchHub.drain'],
    'controllers/informer-workqueue': [onAdd],
    'scheduler/node-resources-fit': ['filterResources'],
    'kubelet/compute-pod-actions': ['computePodActions'],
    'proxy/service-proxy': ['iptablesRules'],
  },
  async play(stage) {
    await stage.step(
      'The scene creates a Service, and a Deployment that wants one Pod.',
      createServiceCommand,
      createWebCommand(1),
    );
    const address = await createService(stage);
    await stage.cluster.create('deployments', webDeployment(1));
    const created = wordSync('create', 'Your controller sees that a Pod is missing.');
    const [name] = podsWritten(await stage.show('ReplicaSetController.sync', created), 'create');
    await showStoring(stage, name!);
    await showSpreading(stage, name!);
    await showStarting(stage, address);
    await stage.step(
      'The scene sends a request to the Service.',
      `curl http://${address}:${servicePort}`,
    );
    stage.seen(`${(await stage.visit(address, servicePort)) ?? 'Nobody'} answers.`);
    return 'One Pod has passed through eight parts of Kubernetes, and you wrote all eight.';
  },
};

const keyOf = (stage: Stage, pod: string) => `/registry/pods/${stage.namespace}/${pod}`;

async function showStoring(stage: Stage, name: string): Promise<void> {
  await stage.show('Registry.create', ({ result }: Call<unknown, Pod>) => {
    if (result.kind !== 'Pod') return undefined;
    return {
      asked: 'create(a new Pod)',
      answered: `Pod ${result.metadata?.name}, resourceVersion ${result.metadata?.resourceVersion}`,
      meaning: 'Your registry gives the Pod its name, and writes it to etcd.',
    };
  });
  await stage.show(
    'MvccStore.write.put',
    ({ args: [key], result }: Call<[string], PutResponse>) => {
      if (key !== keyOf(stage, name)) return undefined;
      return {
        asked: `put("${key}", …)`,
        answered: `revision ${result.revision}`,
        meaning: 'Your store keeps the Pod. It counts only the changes of its own keys.',
      };
    },
  );
}

async function showSpreading(stage: Stage, name: string): Promise<void> {
  await stage.show('WatchHub.drain', ({ args: [id], result }: Call<[number], WatchResponse[]>) => {
    const events = result.flatMap((response) => response.events);
    const event = events.find(({ kv }) => kv.key === keyOf(stage, name));
    if (!event) return undefined;
    const meaning = 'Your hub tells each watcher of Pods about it.';
    return { asked: `drain(${id})`, answered: `${event.type} ${event.kv.key}`, meaning };
  });
  await stage.show(onAdd, ({ args: [added] }: Call<[Pod]>) => {
    if (added.kind !== 'Pod') return undefined;
    return {
      asked: 'poll()',
      answered: `calls onAdd(Pod ${added.metadata?.name})`,
      meaning: 'Your informer puts the Pod into its cache, and tells its handlers.',
    };
  });
}

async function showStarting(stage: Stage, address: string): Promise<void> {
  const pods = await awaitReady(stage, 1);
  await stage.show('filterResources', (call: Call<[Pod, NodeInfo], Status>) =>
    call.args[1].node.metadata?.name === pods[0]!.spec?.nodeName ? wordFilter(call) : undefined,
  );
  await stage.show('computePodActions', (call: ActionsCall) =>
    wordActions(call, 'The kubelet starts a real process, as your function says.'),
  );
  await stage.show(
    'iptablesRules',
    wordRules(address, pods, 'Your rules lead the Service to the Pod.'),
  );
}
