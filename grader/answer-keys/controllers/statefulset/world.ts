// biome-ignore-all assist/source/organizeImports: another order would change the suite's hash.
import { keyOf, type StatefulSet } from 'course/kit';
import type * as Exercise from '#exercise/controllers/statefulset';
import { attachCalls, attachTrace, FakeCluster } from '#suite';
import { StatefulSetController } from '#kubernetes-logic';
import { formatPlanCall } from './format-calls.ts';

type Spec = NonNullable<StatefulSet['spec']>;

/** The number of recent `planPods` calls that a failure shows. */
const maxPlansShown = 5;

/**
 * A fake cluster in which the provided StatefulSet controller calls the functions under test.
 * Kubelets act only when a test lets them.
 */
export class World {
  readonly cluster = new FakeCluster();
  readonly #worker;
  readonly #trace: string[] = [];

  constructor(planner: Pick<typeof Exercise, 'planPods' | 'revisionFor'>) {
    const { cluster } = this;
    const { client, clock, events } = cluster;
    const queue = cluster.queue();
    const plans: string[] = [];
    attachCalls(() => plans.slice(-maxPlansShown));
    const controller = new StatefulSetController({
      client,
      clock,
      events,
      queue,
      planner: {
        ...planner,
        planPods: (set, pods, newestRevision, now) => {
          plans.push(formatPlanCall(set, pods, newestRevision));
          const plan = planner.planPods(set, pods, newestRevision, now);
          plans[plans.length - 1] = formatPlanCall(set, pods, newestRevision, plan);
          return plan;
        },
      },
      statefulSets: cluster.informer('statefulsets'),
      pods: cluster.informer('pods'),
    });
    this.#worker = { controller, queue };
    attachTrace(() => this.#trace);
  }

  /** Creates the StatefulSet `web`. */
  create(overrides: Partial<Spec>): void {
    const labels = { app: 'web' };
    const template = { metadata: { labels }, spec: { containers: [container('old')] } };
    const claim = { metadata: { name: 'disk' }, spec: { accessModes: ['ReadWriteOnce'] } };
    const spec = {
      serviceName: 'web',
      selector: { matchLabels: labels },
      template,
      volumeClaimTemplates: [claim],
      ...overrides,
    };
    this.cluster.server.create('statefulsets', { metadata: { name: 'web' }, spec });
    this.#trace.push(`You create the StatefulSet web: ${JSON.stringify(overrides)}.`);
  }

  /** Updates the spec of `web`. `image` sets the image in its Pod template. */
  update({ image, ...overrides }: Partial<Spec> & { image?: string }): void {
    const set = this.cluster.server.get('statefulsets', 'default', 'web');
    const { template } = set.spec!;
    const changed = image ? { ...template, spec: { containers: [container(image)] } } : template;
    const spec = { ...set.spec!, template: changed, ...overrides };
    this.cluster.server.update('statefulsets', { ...set, spec });
    const change = { ...(image && { image }), ...overrides };
    this.#trace.push(`You change the StatefulSet web: ${JSON.stringify(change)}.`);
  }

  /** Deletes a Pod. A forced deletion skips the grace period. */
  delete(name: string, mode?: 'by force'): void {
    this.cluster.server.delete('pods', 'default', name, mode && { gracePeriodSeconds: 0 });
    this.#trace.push(`You delete ${name}${mode ? ` ${mode}` : ''}.`);
  }

  /** Runs the controller until it's idle and returns its Pod writes, such as `create web-0`. */
  runController(): string[] {
    this.cluster.settle(this.#worker);
    const writes = this.cluster
      .takeWrites()
      .filter(({ resource }) => resource === 'pods')
      .map(({ verb, key }) => `${verb} ${key.replace('default/', '')}`);
    const actions = writes.map((write) => write.replace(' ', 's '));
    this.#trace.push(`The controller ${actions.join(', ') || 'changes no Pods'}.`);
    return writes;
  }

  /**
   * Alternates between the controller and the kubelets until nothing changes. Returns all Pod
   * writes in order.
   */
  settle(): string[] {
    const allWrites: string[] = [];
    for (let round = 0; round < 100; round++) {
      const writes = this.runController();
      if (round > 0 && writes.length === 0) return allWrites;
      allWrites.push(...writes);
      this.cluster.runPods();
    }
    throw new Error('the controller is still changing Pods after 100 rounds');
  }

  /** The Pods and their images, such as `web-0 old`. */
  get pods(): string[] {
    return this.cluster.server
      .list('pods')
      .items.map(({ metadata, spec }) => `${metadata.name} ${spec?.containers[0]?.image}`)
      .sort();
  }

  /** The sorted names of the PersistentVolumeClaims. */
  get claims(): string[] {
    const { items } = this.cluster.server.list('persistentvolumeclaims');
    return items.map((claim) => keyOf(claim).replace('default/', '')).sort();
  }
}

function container(image: string) {
  return { name: 'main', image };
}
