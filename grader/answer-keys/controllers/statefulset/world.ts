import { keyOf, type StatefulSet } from 'course/kit';
import type * as Exercise from '#exercise/controllers/statefulset';
import { attachCalls, attachTrace, FakeCluster } from '#suite';
import { StatefulSetController } from '../../../../exercises/small-cluster/workloads/statefulset/statefulset-controller.ts';
import { tellPlan } from './tell-calls.ts';

type Spec = NonNullable<StatefulSet['spec']>;

/** How many plans a failure tells, counted from the last. */
const mostPlans = 5;

/** A cluster with the given controller, which asks the graded functions. Kubelets work when a test says so. */
export class World {
  readonly cluster = new FakeCluster();
  readonly #worker;
  readonly #told: string[] = [];

  constructor(planner: Pick<typeof Exercise, 'planPods' | 'revisionFor'>) {
    const { cluster } = this;
    const { client, clock, events } = cluster;
    const queue = cluster.queue();
    const plans: string[] = [];
    attachCalls(() => plans.slice(-mostPlans));
    const controller = new StatefulSetController({
      client,
      clock,
      events,
      queue,
      planner: {
        ...planner,
        planPods: (set, pods, newest, now) => {
          plans.push(tellPlan(set, pods, newest));
          const plan = planner.planPods(set, pods, newest, now);
          plans[plans.length - 1] = tellPlan(set, pods, newest, plan);
          return plan;
        },
      },
      statefulSets: cluster.informer('statefulsets'),
      pods: cluster.informer('pods'),
    });
    this.#worker = { controller, queue };
    attachTrace(() => this.#told);
  }

  /** Creates the StatefulSet `web`. */
  create(more: Partial<Spec>): void {
    const labels = { app: 'web' };
    const template = { metadata: { labels }, spec: { containers: [container('old')] } };
    const claim = { metadata: { name: 'disk' }, spec: { accessModes: ['ReadWriteOnce'] } };
    const spec = {
      serviceName: 'web',
      selector: { matchLabels: labels },
      template,
      volumeClaimTemplates: [claim],
      ...more,
    };
    this.cluster.server.create('statefulsets', { metadata: { name: 'web' }, spec });
    this.#told.push(`You create the StatefulSet web: ${JSON.stringify(more)}.`);
  }

  /** Changes the spec of `web`; `image` is that of its template. */
  change({ image, ...more }: Partial<Spec> & { image?: string }): void {
    const set = this.cluster.server.get('statefulsets', 'default', 'web');
    const { template } = set.spec!;
    const changed = image ? { ...template, spec: { containers: [container(image)] } } : template;
    const spec = { ...set.spec!, template: changed, ...more };
    this.cluster.server.update('statefulsets', { ...set, spec });
    const change = { ...(image && { image }), ...more };
    this.#told.push(`You change the StatefulSet web: ${JSON.stringify(change)}.`);
  }

  /** Deletes a Pod; by force, it is gone at once. */
  delete(name: string, how?: 'by force'): void {
    this.cluster.server.delete('pods', 'default', name, how && { gracePeriodSeconds: 0 });
    this.#told.push(`You delete ${name}${how ? ` ${how}` : ''}.`);
  }

  /** The controller works until it has nothing left to do. Gives its writes of Pods: `create web-0`. */
  work(): string[] {
    this.cluster.settle(this.#worker);
    const writes = this.cluster
      .takeWrites()
      .filter(({ resource }) => resource === 'pods')
      .map(({ verb, key }) => `${verb} ${key.replace('default/', '')}`);
    const done = writes.map((write) => write.replace(' ', 's '));
    this.#told.push(`The controller ${done.join(', ') || 'changes no Pods'}.`);
    return writes;
  }

  /** Controller and kubelets take turns until nothing changes. Gives all writes of Pods in their order. */
  settle(): string[] {
    const all: string[] = [];
    for (let turn = 0; turn < 100; turn++) {
      const writes = this.work();
      if (turn > 0 && writes.length === 0) return all;
      all.push(...writes);
      this.cluster.runPods();
    }
    throw new Error('the controller is still changing Pods after 100 rounds');
  }

  /** The Pods with their images: `web-0 old`. */
  get pods(): string[] {
    return this.cluster.server
      .list('pods')
      .items.map(({ metadata, spec }) => `${metadata.name} ${spec?.containers[0]?.image}`)
      .sort();
  }

  /** The claims, sorted. */
  get claims(): string[] {
    const { items } = this.cluster.server.list('persistentvolumeclaims');
    return items.map((claim) => keyOf(claim).replace('default/', '')).sort();
  }
}

function container(image: string) {
  return { name: 'main', image };
}
