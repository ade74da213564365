import type { Node, Pod, ReplicaSet } from 'course/kit';
import { webDeployment } from '#scene';
import { describeCluster, shortName } from '#simulation';
import {
  ClusterClient,
  FakeMachine,
  LiveCluster,
  loadReferences,
  SimulatedBackend,
  simulatedClusterOptions,
} from '../../../cluster/browser.ts';
import { msg, plural, t } from '../../../text/messages.ts';
import { type ChooseNode, compileChooseNode, formatChooseNodeCall } from './compile-choose-node.ts';
import {
  formatChooseNode,
  maxReplicas,
  type PlaygroundAction,
  type PlaygroundFrame,
} from './frame.ts';
import {
  componentLabels,
  createNarration,
  describeComponents,
  type Narration,
  type NarrationState,
  narrateKubelet,
  narrators,
} from './narration.ts';
import { spreadsEvenly } from './spreads-evenly.ts';

const pods = '/api/v1/namespaces/default/pods';
const apps = '/apis/apps/v1/namespaces/default';
const initialReplicas = 4;
const keepsPreviousVersion = msg(
  'Your code has an error, so the scheduler keeps using the previous version.',
);
// How many idle seconds pass before the cluster counts as settled. The longer wait applies after a
// node is switched, since a node that's off takes about 50 seconds to be noticed.
const settleSeconds = 4;
const nodeChangeSettleSeconds = 90;

/**
 * The front page's demo: a simulated cluster with one Deployment, scheduled by the visitor's
 * function. `do` applies a visitor's action. Each call to `next` then runs the components one at a
 * time until one does something worth narrating, and returns that as a frame. Simulated time only
 * passes during that call, so that a reader can follow along.
 */
export class Playground {
  readonly #offNodes = new Set<string>();
  #replicas = initialReplicas;
  /**
   * The compile error in the visitor's latest code, and the runtime error from the function in use.
   */
  #compileError: string | undefined;
  #runtimeError: string | undefined;
  #lastCall = '';
  #spreadsEvenly = false;
  #state: NarrationState = { nodes: [], waiting: [], desiredReplicas: 0 };
  #turns = this.#takeTurns();

  private constructor(
    private readonly client: ClusterClient<SimulatedBackend<FakeMachine>>,
    private readonly components: readonly string[],
    private chooseNode: ChooseNode,
  ) {}

  /** Creates a settled cluster, which is the same every time. */
  static async open(): Promise<Playground> {
    const options = { ...simulatedClusterOptions, nodes: 3 };
    const core = new LiveCluster(await loadReferences(), options);
    const backend = new SimulatedBackend(core, {
      ...options,
      adminToken: 'you',
      Machine: FakeMachine,
    });
    const client = new ClusterClient(backend);
    await backend.advance(2);
    await client.request('POST', `${apps}/deployments`, createDemoDeployment());
    const components = core.components.map(({ name }) => name);
    const playground = new Playground(
      client,
      components,
      await compileChooseNode(formatChooseNode()),
    );
    await playground.#refreshState();
    while (await playground.next());
    return playground;
  }

  /** The current frame, with no component active. */
  get now(): PlaygroundFrame {
    return { ...this.#createFrame({ text: this.#describeSettled() }), isSettled: true };
  }

  async do(action: PlaygroundAction): Promise<PlaygroundFrame> {
    const narration = await this.#applyAction(action);
    await this.#refreshState();
    this.#turns = this.#takeTurns();
    if (action.do !== 'restore') return this.#createFrame(narration);
    while (await this.next());
    return this.now;
  }

  /** Advances to the next frame. Returns undefined once the cluster has settled. */
  async next(): Promise<PlaygroundFrame | undefined> {
    const { value } = await this.#turns.next();
    return value ? this.#createFrame(value) : undefined;
  }

  #describeSettled(): string {
    if (this.#compileError) return t(keepsPreviousVersion);
    if (this.#state.waiting.length === 0)
      return t('All is well. Click a Pod to delete it, or turn off a node.');
    return this.#runtimeError
      ? t('The Pods stay pending because your function fails.')
      : t('The Pods stay pending because your function returns no node for them.');
  }

  async #applyAction(action: PlaygroundAction): Promise<Narration> {
    switch (action.do) {
      case 'scale': {
        this.#replicas = Math.max(0, Math.min(maxReplicas, this.#replicas + action.by));
        const scale = { metadata: { name: 'web' }, spec: { replicas: this.#replicas } };
        await this.client.request('PUT', `${apps}/deployments/web/scale`, scale);
        return {
          text: plural(
            'The Deployment now asks for {count} Pod.',
            'The Deployment now asks for {count} Pods.',
            this.#replicas,
          ),
        };
      }
      case 'delete':
        // The Pod may already be gone, so ignore the response.
        await this.client.send('DELETE', `${pods}/${action.pod}`);
        return { text: t('You delete {pod}.', { pod: shortName(action.pod) }) };
      case 'switch': {
        const { node } = action;
        const isOn = this.#offNodes.delete(node);
        if (!isOn) this.#offNodes.add(node);
        await this.client.backend.callCore(
          { deed: { do: isOn ? 'reconnect-node' : 'cut-node', node } },
          'done',
        );
        return {
          text: isOn
            ? t('You turn on {node}. Nothing has noticed yet.', { node })
            : t('You turn off {node}. Nothing has noticed yet.', { node }),
        };
      }
      case 'choose':
      case 'restore':
        return this.#installFunction(action.code);
    }
  }

  /**
   * Installs the visitor's function and deletes all Pods. Pods never move, so only new ones can
   * show its effect.
   */
  async #installFunction(code: string): Promise<Narration> {
    try {
      this.chooseNode = await compileChooseNode(code);
    } catch (error) {
      this.#compileError = (error as Error).message;
      return { text: t(keepsPreviousVersion) };
    }
    this.#compileError = undefined;
    this.#runtimeError = undefined;
    this.#lastCall = '';
    this.#spreadsEvenly = await spreadsEvenly(code);
    await this.client.request('DELETE', `${pods}?gracePeriodSeconds=0`);
    return {
      text: t('Pods never move, so the page deletes them all and your function places new ones.'),
    };
  }

  async *#takeTurns(): AsyncGenerator<Narration, undefined> {
    const { backend } = this.client;
    for (let idleSeconds = 0; idleSeconds < this.#getSettleSeconds(); idleSeconds++) {
      for (const component of this.components) {
        const before = this.#state;
        const { writes } = await backend.exchange([], [component]);
        if (writes.some(({ resource }) => /^(pods|nodes|replicasets)/.test(resource)))
          await this.#refreshState();
        const narration =
          component in backend.machines
            ? narrateKubelet(component, before, this.#state)
            : narrators[component]?.(before, this.#state);
        if (narration) idleSeconds = 0;
        if (narration) yield narration;
      }
      for await (const narration of this.#schedule()) {
        idleSeconds = 0;
        yield narration;
      }
      backend.skipTime(1);
    }
  }

  #getSettleSeconds(): number {
    const isNodeChangePending = this.#state.nodes.some(
      ({ name, isReady, pods }) =>
        isReady === this.#offNodes.has(name) ||
        (!isReady && pods.some(({ state }) => state !== 'leaving')),
    );
    return isNodeChangePending ? nodeChangeSettleSeconds : settleSeconds;
  }

  /** Acts as the scheduler: picks a node for each pending Pod and posts a Binding. */
  async *#schedule(): AsyncGenerator<Narration> {
    for (const { name } of this.#state.waiting) {
      const loads = this.#state.nodes.map(({ name, isReady, pods }) => ({
        name,
        pods: pods.filter(({ state }) => state !== 'leaving').length,
        ready: isReady,
      }));
      const node = this.#choose(loads);
      if (node === null) return;
      await this.client.request('POST', `${pods}/${name}/binding`, {
        metadata: { name },
        target: { name: node },
      });
      await this.#refreshState();
      yield createNarration(
        t('The scheduler calls your function and binds {pod} to {node}.', {
          pod: shortName(name),
          node,
        }),
        t(componentLabels.scheduler),
        node,
      );
    }
  }

  #choose(loads: Parameters<ChooseNode>[0]): string | null {
    try {
      const chosen = this.chooseNode(loads);
      this.#lastCall = formatChooseNodeCall(loads, chosen === null ? '→ null' : `→ '${chosen}'`);
      this.#runtimeError = undefined;
      return chosen;
    } catch (error) {
      this.#lastCall = formatChooseNodeCall(loads, t('✗ failed'));
      this.#runtimeError = (error as Error).message;
      return null;
    }
  }

  async #refreshState(): Promise<void> {
    const list = async <T>(url: string) => (await this.client.get<{ items: T[] }>(url)).items;
    const [replicaSet] = await list<ReplicaSet>(`${apps}/replicasets`);
    const byAge = (await list<Pod>(pods)).toSorted((a, b) =>
      getCreationTime(a).localeCompare(getCreationTime(b)),
    );
    const { nodes, waiting } = describeCluster(await list<Node>('/api/v1/nodes'), byAge);
    this.#state = { nodes, waiting, desiredReplicas: replicaSet?.spec?.replicas ?? 0 };
  }

  #createFrame({ text, call }: Narration): PlaygroundFrame {
    const { nodes, waiting } = this.#state;
    const parts = describeComponents(this.#state, this.#replicas);
    const picture = { parts, nodes, waiting, call };
    const error = this.#compileError ?? this.#runtimeError;
    return {
      picture,
      text,
      replicas: this.#replicas,
      off: [...this.#offNodes],
      error,
      lastCall: this.#compileError ? '' : this.#lastCall,
      spreadsEvenly: this.#spreadsEvenly && !error,
      isSettled: false,
    };
  }
}

function getCreationTime({ metadata }: Pod): string {
  return String(metadata?.creationTimestamp);
}

/**
 * Builds the demo Deployment. Its Pods use the visitor's scheduler, and are evicted from a lost
 * node after seconds instead of five minutes.
 */
function createDemoDeployment(): object {
  const deployment = webDeployment(initialReplicas);
  const tolerations = ['unreachable', 'not-ready'].map((taint) => ({
    key: `node.kubernetes.io/${taint}`,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 5,
  }));
  Object.assign(deployment.spec!.template.spec!, {
    schedulerName: 'yours',
    tolerations,
    automountServiceAccountToken: false,
  });
  return deployment;
}
