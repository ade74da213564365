import type { NodeInfo, Pod, PutResponse, Status, WatchResponse } from 'course/kit';
import {
  type ActionsCall,
  awaitReady,
  type Call,
  type CallSummarizer,
  createService,
  createServiceCommand,
  createWebCommand,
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

/**
 * The components in the order that the Pod passes through them, with labels for what each one
 * receives and does.
 */
const components = [
  {
    name: msg('scene::controller'),
    call: 'ReplicaSetController.sync',
    gets: msg('1 Pod wanted'),
    did: msg('requested it'),
  },
  {
    name: msg('scene::registry'),
    call: 'Registry.create',
    gets: msg('scene::create a Pod'),
    did: msg('named it'),
  },
  { name: msg('scene::store'), call: 'MvccStore.write.put', gets: 'put', did: msg('saved it') },
  {
    name: msg('scene::watch hub'),
    call: 'WatchHub.drain',
    gets: msg('a new revision'),
    did: msg('notified watchers'),
  },
  {
    name: msg('scene::informer'),
    call: onAdd,
    gets: msg('scene::an event'),
    did: msg('cached it'),
  },
  {
    name: msg('scene::scheduler'),
    call: 'filterResources',
    gets: msg('a pending Pod'),
    did: msg('found room'),
  },
  {
    name: 'kubelet',
    call: 'computePodActions',
    gets: msg('a Pod for you'),
    did: msg('started it'),
  },
  {
    name: msg('scene::proxy'),
    call: 'iptablesRules',
    gets: msg('a ready Pod'),
    did: msg('routes traffic to it'),
  },
] as const;

/**
 * The course's final scene, a narrated demo in which one Pod passes through the eight components
 * that the learner wrote. `listens` names the calls to record for each exercise, and each
 * `journey.next` waits for one of them and explains it.
 */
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
    const journey = new Journey(stage);
    await stage.step(
      t('The scene creates a Service and a Deployment that wants one Pod.'),
      createServiceCommand,
      createWebCommand(1),
    );
    const address = await createService(stage);
    await stage.cluster.create('deployments', webDeployment(1));
    const created = summarizeSync(t('Your controller sees that a Pod is missing.'));
    const [name] = podsWritten(await journey.next(created), 'create');
    await showStoring(journey, `/registry/pods/${stage.namespace}/${name}`);
    const pods = await awaitReady(stage, 1);
    await journey.next((call: Call<[Pod, NodeInfo], Status>) =>
      call.args[1].node.metadata?.name === pods[0]!.spec?.nodeName
        ? summarizeFilter(call)
        : undefined,
    );
    const started = stage.isSimulated
      ? t('Your function tells the kubelet to start the container.')
      : t('Your function tells the kubelet to start a real process.');
    await journey.next((call: ActionsCall) => summarizeActions(call, started));
    await journey.next(
      summarizeRules(address, pods, t("Your rules route the Service's traffic to the Pod.")),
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
      mine: true,
    };
    stage.narrate(
      responder ? t('{pod} responds.', { pod: shortName(responder) }) : t('There is no response.'),
      request,
    );
    return t('One Pod just passed through eight Kubernetes components, and you wrote all eight.');
  },
};

/**
 * Tracks which component is being narrated. The cluster runs ahead of the narration, so the picture
 * shows the Pod as it was at that component. In a picture, `mine` marks the learner's code.
 */
class Journey {
  readonly #stage: Stage;
  #index = -1;

  constructor(stage: Stage) {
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
        parts: components.map(({ name, did }) => ({
          name: t(name),
          mine: true,
          note: hasReached(name) ? t(did) : '',
        })),
        nodes: node && hasReached('scene::scheduler') ? [{ ...node, pods }] : [],
        waiting: hasReached('scene::registry') && !hasReached('scene::scheduler') ? pods : [],
      };
    });
  }

  /** Shows the next component's call, with an arrow from the previous one. */
  next<Args, Result>(summarize: CallSummarizer<Args, Result>): Promise<Call<Args, Result>> {
    const previous = components[this.#index];
    const from = previous ? t(previous.name) : 'you';
    const { name, call, gets } = components[++this.#index]!;
    return this.#stage.show<Args, Result>(call, (observed) => {
      const summary = summarize(observed);
      return summary && { ...summary, arrow: { from, to: t(name), label: t(gets), mine: false } };
    });
  }
}

async function showStoring(journey: Journey, key: string): Promise<void> {
  await journey.next(({ result }: Call<unknown, Pod>) => {
    if (result.kind !== 'Pod') return undefined;
    return {
      asked: t('create(a new Pod)'),
      answered: `Pod ${result.metadata?.name}, resourceVersion ${result.metadata?.resourceVersion}`,
      meaning: t('Your registry names the Pod and writes it to etcd.'),
    };
  });
  await journey.next(({ args, result }: Call<[string], PutResponse>) => {
    if (args[0] !== key) return undefined;
    return {
      asked: `put("${key}", …)`,
      answered: `revision ${result.revision}`,
      meaning: t('Your store saves the Pod. Its revision counts only changes to its own keys.'),
    };
  });
  await journey.next(({ args: [id], result }: Call<[number], WatchResponse[]>) => {
    const event = result.flatMap(({ events }) => events).find(({ kv }) => kv.key === key);
    if (!event) return undefined;
    const meaning = t('Your hub notifies everyone who is watching Pods.');
    return { asked: `drain(${id})`, answered: `${event.type} ${key}`, meaning };
  });
  await journey.next(({ args: [added] }: Call<[Pod]>) => {
    if (added.kind !== 'Pod') return undefined;
    return {
      asked: 'poll()',
      answered: t('calls onAdd(Pod {name})', { name: String(added.metadata?.name) }),
      meaning: t('Your informer adds the Pod to its cache and calls its handlers.'),
    };
  });
}
