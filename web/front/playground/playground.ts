import type { Node, Pod, ReplicaSet } from 'course/kit';
import { webDeployment } from '#scene';
import { countNoun, describeCluster, shortName } from '#simulation';
import {
  ClusterClient,
  FakeMachine,
  LiveCluster,
  loadReferences,
  SimulatedBackend,
  simulatedClusterOptions,
} from '../../../cluster/browser.ts';
import { type Deed, type Moment, mostReplicas, writeFunction } from './moment.ts';
import {
  listStaying,
  narrateKubelet,
  narrators,
  type State,
  speakers,
  type Told,
  tell,
} from './narration.ts';
import { type ChooseNode, compileChooseNode, writeCall } from './visitors-function.ts';

const pods = '/api/v1/namespaces/default/pods';
const apps = '/apis/apps/v1/namespaces/default';
const firstReplicas = 4;
/** So long nothing has to happen, until the cluster counts as calm. A node that is off is missed after about 50. */
const [calmSeconds, missingSeconds] = [4, 90];

/**
 * The course's cluster with one Deployment, whose scheduler is the visitor's function. The cluster is much faster than a reader. So it
 * runs only when it is asked for the next moment, its components have their turns one by one, and time passes only while one waits.
 */
export class Playground {
  readonly #off = new Set<string>();
  #replicas = firstReplicas;
  /** What is wrong with the visitor's newest text, and with the function that runs. */
  #unreadable: string | undefined;
  #thrown: string | undefined;
  #lastCall = '';
  #state: State = { nodes: [], waiting: [], wanted: 0 };
  #turns = this.#takeTurns();

  private constructor(
    private readonly client: ClusterClient<SimulatedBackend<FakeMachine>>,
    private readonly components: readonly string[],
    private chooseNode: ChooseNode,
  ) {}

  /** A calm cluster, which is the same each time. */
  static async open(): Promise<Playground> {
    const start = { ...simulatedClusterOptions, nodes: 3 };
    const core = new LiveCluster(await loadReferences(), start);
    const backend = new SimulatedBackend(core, {
      ...start,
      adminToken: 'you',
      Machine: FakeMachine,
    });
    const client = new ClusterClient(backend);
    await backend.advance(2);
    await client.request('POST', `${apps}/deployments`, describeDeployment());
    const components = core.components.map(({ name }) => name);
    const playground = new Playground(client, components, await compileChooseNode(writeFunction()));
    await playground.#look();
    while (await playground.next());
    return playground;
  }

  /** The cluster as it is, with nobody at work. */
  get now(): Moment {
    const text =
      this.#state.waiting.length > 0
        ? 'The Pods stay pending because your function returns no node for them.'
        : 'All is well. Click a Pod to delete it, or turn off a node.';
    return this.#show({ text });
  }

  async do(deed: Deed): Promise<Moment> {
    const told = await this.#carryOut(deed);
    await this.#look();
    this.#turns = this.#takeTurns();
    return this.#show(told);
  }

  /** Undefined when the cluster is calm. */
  async next(): Promise<Moment | undefined> {
    const { value } = await this.#turns.next();
    return value ? this.#show(value) : undefined;
  }

  async #carryOut(deed: Deed): Promise<Told> {
    switch (deed.do) {
      case 'scale': {
        this.#replicas = Math.max(0, Math.min(mostReplicas, this.#replicas + deed.by));
        const scale = { metadata: { name: 'web' }, spec: { replicas: this.#replicas } };
        await this.client.request('PUT', `${apps}/deployments/web/scale`, scale);
        return { text: `The Deployment now asks for ${countNoun(this.#replicas, 'Pod')}.` };
      }
      case 'delete':
        // It can be gone since the visitor saw it.
        await this.client.send('DELETE', `${pods}/${deed.pod}`);
        return { text: `You delete ${shortName(deed.pod)}.` };
      case 'switch': {
        const { node } = deed;
        const isOn = this.#off.delete(node);
        if (!isOn) this.#off.add(node);
        await this.client.backend.callCore(
          { deed: { do: isOn ? 'reconnect-node' : 'cut-node', node } },
          'done',
        );
        return { text: `You turn ${isOn ? 'on' : 'off'} ${node}. Nothing has noticed yet.` };
      }
      case 'choose':
        return this.#takeFunction(deed.code);
    }
  }

  /** A Pod never moves, so only new ones can show what the function does. */
  async #takeFunction(code: string): Promise<Told> {
    try {
      this.chooseNode = await compileChooseNode(code);
    } catch (error) {
      this.#unreadable = (error as Error).message;
      return { text: 'The scheduler keeps using the last version that worked.' };
    }
    this.#unreadable = undefined;
    this.#thrown = undefined;
    await this.client.request('DELETE', `${pods}?gracePeriodSeconds=0`);
    return {
      text: 'Pods never move, so the page deletes them all and your function places new ones.',
    };
  }

  async *#takeTurns(): AsyncGenerator<Told, undefined> {
    const { backend } = this.client;
    for (let calm = 0; calm < this.#patience(); calm++) {
      for (const component of this.components) {
        const before = this.#state;
        const { writes } = await backend.exchange([], [component]);
        if (writes.some(({ resource }) => /^(pods|nodes|replicasets)/.test(resource)))
          await this.#look();
        const told =
          component in backend.machines
            ? narrateKubelet(component, before, this.#state)
            : narrators[component]?.(before, this.#state);
        if (told) calm = 0;
        if (told) yield told;
      }
      for await (const told of this.#schedule()) {
        calm = 0;
        yield told;
      }
      backend.skipTime(1);
    }
  }

  #patience(): number {
    const isMissed = this.#state.nodes.some(
      ({ name, isReady, pods }) =>
        isReady === this.#off.has(name) ||
        (!isReady && pods.some(({ state }) => state !== 'leaving')),
    );
    return isMissed ? missingSeconds : calmSeconds;
  }

  /** What each scheduler does: it chooses a node for a Pod that has none, and sends a Binding. */
  async *#schedule(): AsyncGenerator<Told> {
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
      await this.#look();
      yield tell(
        `The scheduler calls your function and binds ${shortName(name)} to ${node}.`,
        speakers.scheduler,
        node,
      );
    }
  }

  #choose(loads: Parameters<ChooseNode>[0]): string | null {
    try {
      const chosen = this.chooseNode(loads.map((load) => ({ ...load })));
      this.#lastCall = writeCall(loads, chosen);
      this.#thrown = undefined;
      return chosen;
    } catch (error) {
      this.#thrown = (error as Error).message;
      return null;
    }
  }

  async #look(): Promise<void> {
    const list = async <T>(url: string) => (await this.client.get<{ items: T[] }>(url)).items;
    const [set] = await list<ReplicaSet>(`${apps}/replicasets`);
    const byAge = (await list<Pod>(pods)).toSorted((a, b) => bornAt(a).localeCompare(bornAt(b)));
    const { nodes, waiting } = describeCluster(await list<Node>('/api/v1/nodes'), byAge);
    this.#state = { nodes, waiting, wanted: set?.spec?.replicas ?? 0 };
  }

  #show({ text, call }: Told): Moment {
    const { nodes, waiting, wanted } = this.#state;
    const parts = [
      { name: speakers.deployment, note: `web: ${countNoun(this.#replicas, 'replica')}` },
      {
        name: speakers.replicaSet,
        note: `wants ${wanted}, sees ${listStaying(this.#state).length}`,
      },
      { name: speakers.scheduler, note: 'calls chooseNode', mine: true },
      {
        name: speakers.node,
        note: `${nodes.filter(({ isReady }) => isReady).length} of ${nodes.length} ready`,
      },
    ];
    const picture = { parts, nodes, waiting, call };
    return {
      picture,
      text,
      replicas: this.#replicas,
      off: [...this.#off],
      trouble: this.#unreadable ?? this.#thrown,
      lastCall: this.#lastCall,
    };
  }
}

function bornAt({ metadata }: Pod): string {
  return String(metadata?.creationTimestamp);
}

/** Its Pods ask for another scheduler than the cluster's, and leave a lost node after seconds in place of five minutes. */
function describeDeployment(): object {
  const deployment = webDeployment(firstReplicas);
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
