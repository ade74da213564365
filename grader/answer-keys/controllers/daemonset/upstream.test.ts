import {
  type Client,
  type DaemonSet,
  type PodSpec,
  type PodTemplateSpec,
  type Stored,
  targetNode,
} from 'course/kit';
import { describe, expect, it } from 'vitest';
import { filterNodeAffinity } from '#reference/scheduler/node-affinity';
import { toleratesTaint } from '#reference/scheduler/taints-tolerations';
import { FakeCluster, readyPod } from '#suite';
import { DaemonSetController } from '../../../../cluster/kubernetes/components/daemonset/daemonset-controller.ts';
import { viewNode } from '../../../../cluster/kubernetes/components/daemonset/view-node.ts';
import {
  keepRevision,
  revisionLabel,
} from '../../../../exercises/small-cluster/workloads/keep-revision.ts';
import { referTo } from '../../../../exercises/small-cluster/workloads/own-pods.ts';
import * as part from './reference.ts';
import {
  judgeCases,
  type NodeGroup,
  type Origin,
  type PodGroup,
  pinCases,
  syncCases,
  targetCases,
  updateCases,
} from './upstream-cases.ts';

const rules = {
  matchesNode: (...args: Parameters<typeof filterNodeAffinity>) =>
    filterNodeAffinity(...args).code === 'Success',
  tolerates: toleratesTaint,
};

/** A cluster with the DaemonSet `foo`. */
class World {
  readonly cluster = new FakeCluster();
  readonly #controller: DaemonSetController;

  constructor(nodes: readonly NodeGroup[], spec: Partial<NonNullable<DaemonSet['spec']>>) {
    const { client, clock, events, server } = this.cluster;
    this.#controller = new DaemonSetController({ client, clock, events, part, rules });
    const selector = { matchLabels: { name: 'foo' } };
    const template = makeTemplate({});
    server.place('daemonsets', {
      metadata: { name: 'foo' },
      spec: { selector, template, ...spec },
    });
    for (const group of nodes) this.#join(group);
  }

  get set(): Stored<DaemonSet> {
    return this.cluster.server.get('daemonsets', 'default', 'foo');
  }

  #join({ count, from = 0, labels, taints, conditions = {}, unschedulable }: NodeGroup): void {
    const status = Object.entries(conditions).map(([type, status]) => ({ type, status }));
    for (let i = from; i < from + count; i++)
      this.cluster.server.place('nodes', {
        metadata: { name: `node-${i}`, ...(labels && { labels }) },
        spec: { ...(taints && { taints: [...taints] }), ...(unschedulable && { unschedulable }) },
        status: { conditions: status },
      });
  }

  /** Pods that are already there, made from the newest template. */
  addPods({ on, count, phase = 'Running', isLeaving, ofOthers }: PodGroup): void {
    const { server } = this.cluster;
    const owner = referTo(this.set);
    const { metadata } = keepRevision(server as Client, this.set);
    const labels = { name: 'foo', [revisionLabel]: metadata.labels![revisionLabel]! };
    for (let i = 0; i < count; i++)
      server.place('pods', {
        metadata: {
          generateName: `${on}-`,
          labels,
          ownerReferences: [ofOthers ? { ...owner, uid: 'others' } : owner],
          ...(isLeaving && { deletionTimestamp: '2025-01-01T00:00:00Z' }),
        },
        spec: { containers: [], nodeName: on },
        status: { phase },
      });
  }

  setImage(image: string): void {
    const { spec } = this.set;
    const template = makeTemplate({ containers: [{ name: 'a', image }] });
    this.cluster.server.update('daemonsets', { ...this.set, spec: { ...spec!, template } });
  }

  makeReady(): void {
    const { server, clock } = this.cluster;
    for (const pod of server.list('pods').items)
      server.updateStatus('pods', readyPod(pod, clock.now()));
  }

  /** How many Pods one sync creates and deletes. What is deleted is gone at once. */
  sync(): [created: number, deleted: number] {
    const { server } = this.cluster;
    this.cluster.takeWrites();
    this.#controller.sync('default/foo');
    const writes = this.cluster.takeWrites().filter(({ resource }) => resource === 'pods');
    for (const { metadata } of server.list('pods').items)
      if (metadata.deletionTimestamp)
        server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const count = (wanted: string) => writes.filter(({ verb }) => verb === wanted).length;
    return [count('create'), count('delete')];
  }
}

function makeTemplate(spec: object): PodTemplateSpec {
  const all = { containers: [{ name: 'a', image: 'foo' }], ...spec };
  return { metadata: { labels: { name: 'foo' } }, spec: all };
}

describe('the reference and the controller around it agree with the tests of Kubernetes', () => {
  for (const { origin, nodes, template = {}, pods = [], isDeleted, created, deleted } of syncCases)
    for (const type of ['RollingUpdate', 'OnDelete'])
      it(`${titled(origin)} (${type})`, () => {
        const spec = { template: makeTemplate(template), updateStrategy: { type } };
        const world = new World(nodes, spec);
        for (const group of pods) world.addPods(group);
        if (isDeleted) {
          const metadata = { ...world.set.metadata, deletionTimestamp: '2025-01-01T00:00:00Z' };
          world.cluster.server.place('daemonsets', { ...world.set, metadata });
        }
        expect(world.sync()).toEqual([created, deleted]);
      });

  for (const { origin, template, unschedulable, expected } of judgeCases)
    it(titled(origin), () => {
      const labels = { name: 'simple-daemon', type: 'production' };
      const { server } = new FakeCluster();
      const node = server.place('nodes', {
        metadata: { name: 'test-node', labels },
        spec: { ...(unschedulable && { unschedulable }) },
      });
      const verdict = part.judgeNode(viewNode(template as PodSpec, node, rules));
      expect(verdict).toEqual({ shouldRun: expected, shouldContinue: expected });
    });

  for (const { origin, affinity, kept } of pinCases)
    it(titled(origin), () => {
      const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['host_1'] }];
      const required = { nodeSelectorTerms: [{ matchFields }] };
      expect(part.pinToNode(affinity, 'host_1')).toEqual({
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required, ...kept },
      });
    });

  for (const { origin, spec, expected } of targetCases)
    it(titled(origin), () => {
      expect(targetNode({ spec: spec as PodSpec })).toBe(expected);
    });

  for (const { origin, nodes, maxUnavailable, isReadyAtFirst, syncs } of updateCases)
    it(titled(origin), () => {
      const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { maxUnavailable } };
      const world = new World([{ count: nodes }], { updateStrategy });
      expect(world.sync()).toEqual([nodes, 0]);
      if (isReadyAtFirst) world.makeReady();
      for (const [i, [before, ...expected]] of syncs.entries()) {
        if (before === 'a new template') world.setImage(`foo${i}`);
        if (before === 'new Pods get ready') world.makeReady();
        expect(world.sync(), `sync ${i + 1}`).toEqual(expected);
      }
    });
});

function titled([file, test, about]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${about}`;
}
