import {
  type Client,
  type EventRecorder,
  keyOf,
  type NodeInfo,
  type Pod,
  type SchedulerPlugin,
  type Stored,
} from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import { unlessRefused } from '../../unless-refused.ts';
import { createDisruptionTarget } from '../disruption/disruption-target.ts';
import { priorityOf, replaceNode } from './nominations.ts';

/** What a Preemptor works with. */
export interface PreemptorOptions {
  readonly parts: Pick<ClusterParts, 'scheduler/preemption' | 'scheduler/scheduling-cycle'>;
  readonly plugins: readonly SchedulerPlugin[];
  readonly client: Client;
  readonly clock: { now(): number };
  readonly events: EventRecorder;
}

/** Makes room for Pods that fit nowhere: less important ones have to go. */
export class Preemptor {
  readonly #given: PreemptorOptions;
  /** What `#fits` is asked about. */
  #waiting: Pod = {};
  #nodeInfos: readonly NodeInfo[] = [];

  constructor(given: PreemptorOptions) {
    this.#given = given;
  }

  /** Gives the Pod as it waits for its room, undefined if there is none to be made. */
  makeRoom(pod: Stored<Pod>, nodeInfos: readonly NodeInfo[]): Pod | undefined {
    const { parts, client } = this.#given;
    // Mostly, all Pods are equally important, and the part need not be asked.
    const isLess = (each: Pod) => priorityOf(each) < priorityOf(pod);
    if (!nodeInfos.some(({ pods }) => pods.some(isLess))) return undefined;
    this.#waiting = pod;
    this.#nodeInfos = nodeInfos;
    const found = parts['scheduler/preemption'].preempt(
      pod,
      this.#findHelpful(),
      // So seldom that a cache would cost more.
      client.list('poddisruptionbudgets').items,
      this.#fits,
    );
    if (!found) return undefined;
    for (const victim of found.victims) this.#delete(victim, found.nodeName);
    return this.#nominate(pod, found.nodeName);
  }

  /** The nodes that only lack room. A taint, for example, does not go with the Pods. */
  #findHelpful(): NodeInfo[] {
    const { parts, plugins } = this.#given;
    const { refusals } = parts['scheduler/scheduling-cycle'].filterNodes(
      plugins,
      this.#waiting,
      this.#nodeInfos,
    );
    const names = refusals
      .filter(({ status }) => status.code === 'Unschedulable')
      .map(({ nodeName }) => nodeName);
    return this.#nodeInfos.filter(({ node }) => names.includes(keyOf(node)));
  }

  /** One function for all calls: what a learner's box has been handed, it keeps. */
  readonly #fits = (nodeName: string, pods: readonly Pod[]): boolean => {
    const before = this.#nodeInfos.find(({ node }) => keyOf(node) === nodeName);
    if (!before) return false;
    const on = { ...before, pods };
    const all = replaceNode(this.#nodeInfos, on);
    return this.#given.plugins.every(
      ({ filter }) => !filter || filter(this.#waiting, on, all).code === 'Success',
    );
  };

  /** Upstream: kubernetes pkg/scheduler/framework/preemption/preemption.go, prepareCandidate. */
  #delete(victim: Pod, nodeName: string): void {
    const { client, clock, events } = this.#given;
    const { namespace = '', name = '', uid, deletionTimestamp } = victim.metadata ?? {};
    if (deletionTimestamp) return;
    const why = 'default-scheduler: preempting to accommodate a higher priority pod';
    const condition = createDisruptionTarget('PreemptionByScheduler', why, clock.now());
    const patch = { status: { conditions: [condition] } };
    unlessRefused(() => {
      client.patch('pods', namespace, name, { type: 'strategic', patch }, 'status');
      client.delete('pods', namespace, name, uid ? { preconditions: { uid } } : {});
      const message = `Preempted by pod ${this.#waiting.metadata?.uid} on node ${nodeName}`;
      events.event(victim, 'Normal', 'Preempted', message);
    });
  }

  #nominate(pod: Stored<Pod>, nominatedNodeName: string): Pod {
    const { namespace = '', name } = pod.metadata;
    const patch = { status: { nominatedNodeName } };
    unlessRefused(() =>
      this.#given.client.patch('pods', namespace, name, { type: 'merge', patch }, 'status'),
    );
    return { ...pod, status: { ...pod.status, nominatedNodeName } };
  }
}
