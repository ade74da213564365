import type { NodeInfo, Pod, Status, WatchResponse } from 'course/kit';
import {
  type ActionsCall,
  awaitReady,
  type Call,
  type CallSummarizer,
  createService,
  createServiceCommand,
  createWebCommand,
  joinSentences,
  msg,
  podsWritten,
  type Scene,
  type Stage,
  servicePort,
  shortName,
  summarizeActions,
  summarizeFilter,
  summarizeRules,
  summarizeSync,
  t,
  webDeployment,
} from '#scene';
import type { PodPicture } from '#simulation';

const onAdd = 'SharedInformer.addEventHandler.onAdd';
const controller = msg('scene::controller');
const store = msg('etcd store');

/**
 * The components in the order that the Pod passes through them, with labels for what each one
 * receives and does. A message comes from the apiserver, unless `from` names another sender.
 */
const components = [
  {
    name: controller,
    exercise: 'controllers/replicaset',
    call: 'ReplicaSetController.sync',
    gets: msg('watch: 1 Pod wanted'),
    did: msg('requested it'),
  },
  {
    name: 'apiserver',
    from: controller,
    exercise: 'apiserver/registry',
    call: 'Registry.create',
    gets: msg('scene::create a Pod'),
    did: msg('named it'),
  },
  {
    name: store,
    exercise: 'etcd/mvcc-store',
    call: 'MvccStore.write.put',
    gets: 'put',
    did: msg('saved it'),
  },
  {
    name: msg('etcd watch hub'),
    from: store,
    exercise: 'etcd/watch',
    call: 'WatchHub.drain',
    gets: msg('a new revision'),
    did: msg('notified the apiserver'),
  },
  {
    name: msg('scene::informer'),
    exercise: 'controllers/informer-workqueue',
    call: onAdd,
    gets: msg('watch: a new Pod'),
    did: msg('cached it'),
  },
  {
    name: msg('scene::scheduler'),
    exercise: 'scheduler/node-resources-fit',
    call: 'filterResources',
    gets: msg('watch: a pending Pod'),
    did: msg('found room'),
  },
  {
    name: 'kubelet',
    exercise: 'kubelet/compute-pod-actions',
    call: 'computePodActions',
    gets: msg('watch: a Pod for your node'),
    did: msg('started it'),
  },
  {
    name: msg('scene::proxy'),
    exercise: 'proxy/service-proxy',
    call: 'iptablesRules',
    gets: msg('watch: a new endpoint'),
    did: msg('routes traffic to it'),
  },
] as const;

/**
 * Creates the final scene, a narrated demo in which one Pod passes through the core path's eight
 * components. The learner wrote all but those in `references`.
 */
export function createFinale(references: readonly string[]): Scene {
  const listens = Object.fromEntries(components.map(({ exercise, call }) => [exercise, [call]]));
  return { listens, references, play: (stage) => play(stage, references) };
}

/** Each `journey.next` waits for one component's call and explains it. */
async function play(stage: Stage, references: readonly string[]): Promise<string> {
  const journey = new Journey(stage, references);
  await stage.step(
    t('The scene creates a Service and a Deployment that wants one Pod.'),
    createServiceCommand,
    createWebCommand(1),
  );
  const address = await createService(stage);
  await stage.cluster.create('deployments', webDeployment(1));
  const created = summarizeSync(
    t('Your controller watches the apiserver, and sees that a Pod is missing.'),
  );
  const [name] = podsWritten(await journey.next(created), 'create');
  await showStoring(journey, `/registry/pods/${stage.namespace}/${name}`);
  const pods = await awaitReady(stage, 1);
  const node = pods[0]!.spec!.nodeName!;
  const meaning = t(
    'The scheduler watches the apiserver for pending Pods. This one fits on {node}, and the scheduler records that choice in the apiserver.',
    { node },
  );
  await journey.next((call: Call<[Pod, NodeInfo], Status>) =>
    call.args[1].node.metadata?.name === node ? { ...summarizeFilter(call), meaning } : undefined,
  );
  const noticed = t("The kubelet watches the apiserver, and sees the scheduler's choice there.");
  const started = stage.isSimulated
    ? t('Your function tells the kubelet to start the container.')
    : t('Your function tells the kubelet to start a real process.');
  await journey.next((call: ActionsCall) =>
    summarizeActions(call, joinSentences([noticed, started])),
  );
  await journey.next(
    summarizeRules(
      address,
      pods,
      t(
        "The proxy watches the apiserver, and sees the ready Pod as a new endpoint. Your rules route the Service's traffic to it.",
      ),
    ),
  );
  await stage.step(
    t('The scene sends a request to the Service.'),
    `curl http://${address}:${servicePort}`,
  );
  const responder = await stage.visit(address, servicePort);
  const request = {
    from: t('scene::proxy'),
    to: shortName(name!),
    label: t('scene::a request'),
    mine: !references.includes('proxy/service-proxy'),
  };
  stage.narrate(
    responder ? t('{pod} responds.', { pod: shortName(responder) }) : t('There is no response.'),
    request,
  );
  const count = components.length - references.length;
  return references.length === 0
    ? t('One Pod just passed through eight Kubernetes components, and you wrote all eight.')
    : t('One Pod just passed through eight Kubernetes components, and you wrote {count} of them.', {
        count,
      });
}

/**
 * Tracks which component is being narrated. The cluster runs ahead of the narration, so the picture
 * shows the Pod as it was at that component. In a picture, `mine` marks the learner's code.
 */
class Journey {
  readonly #stage: Stage;
  #index = -1;

  constructor(stage: Stage, references: readonly string[]) {
    this.#stage = stage;
    stage.draw(({ nodes, waiting }) => {
      const node = nodes.find(({ pods }) => pods.length > 0);
      const hasReached = (part: (typeof components)[number]['name']) =>
        this.#index >= components.findIndex(({ name }) => name === part);
      const state = hasReached('scene::proxy')
        ? 'running'
        : hasReached('scene::scheduler')
          ? 'starting'
          : 'waiting';
      const pods = (node?.pods ?? waiting).map(
        ({ name }): PodPicture => ({ name: shortName(name), state }),
      );
      return {
        parts: components.map(({ name, exercise, did }) => ({
          name: t(name),
          mine: !references.includes(exercise),
          note: hasReached(name) ? t(did) : '',
        })),
        nodes: node && hasReached('scene::scheduler') ? [{ ...node, pods }] : [],
        waiting: hasReached('apiserver') && !hasReached('scene::scheduler') ? pods : [],
      };
    });
  }

  /** Shows the next component's call, with an arrow for the message that led to it. */
  next<Args, Result>(summarize: CallSummarizer<Args, Result>): Promise<Call<Args, Result>> {
    const component = components[++this.#index]!;
    const { name, call, gets } = component;
    const from = 'from' in component ? t(component.from) : 'apiserver';
    return this.#stage.show<Args, Result>(call, (observed) => {
      const summary = summarize(observed);
      return summary && { ...summary, arrow: { from, to: t(name), label: t(gets), mine: false } };
    });
  }
}

async function showStoring(journey: Journey, key: string): Promise<void> {
  const created = await journey.next(({ result }: Call<unknown, Pod>) => {
    if (result.kind !== 'Pod') return undefined;
    return {
      asked: t('create(a new Pod)'),
      answered: `Pod ${result.metadata?.name}, resourceVersion ${result.metadata?.resourceVersion}`,
      meaning: t('Your registry in the apiserver names the Pod and writes it to etcd.'),
    };
  });
  const version = String(created.result.metadata?.resourceVersion);
  await journey.next(({ args }: Call<[string]>) => {
    if (args[0] !== key) return undefined;
    return {
      asked: `put("${key}", …)`,
      // The result has a region's own number for this revision. See kubernetes/etcd/regions/.
      answered: `revision ${version}`,
      meaning: t('Your store saves the Pod. The revision becomes its resourceVersion.'),
    };
  });
  await journey.next(({ args: [id], result }: Call<[number], WatchResponse[]>) => {
    const event = result.flatMap(({ events }) => events).find(({ kv }) => kv.key === key);
    if (!event) return undefined;
    const meaning = t('Your hub notifies the apiserver, which is watching etcd.');
    return { asked: `drain(${id})`, answered: `${event.type} ${key}`, meaning };
  });
  await journey.next(({ args: [added] }: Call<[Pod]>) => {
    if (added.kind !== 'Pod') return undefined;
    return {
      asked: 'poll()',
      answered: t('calls onAdd(Pod {name})', { name: String(added.metadata?.name) }),
      meaning: t(
        'Your informer watches the apiserver. It adds the Pod to its cache and calls its handlers.',
      ),
    };
  });
}
