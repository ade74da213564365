import {
  type Client,
  type EventRecorder,
  keyOf,
  type NodeInfo,
  type Pod,
  type SchedulerPlugin,
  type Stored,
} from 'course/kit';
import { ignoreApiError } from '../../ignore-api-error.ts';
import type { ClusterParts } from '../../parts.ts';
import { createDisruptionTarget } from '../disruption/disruption-target.ts';
import { getPodPriority, replaceNode } from './nominations.ts';

export interface PreemptorOptions {
  readonly parts: Pick<ClusterParts, 'scheduler/preemption' | 'scheduler/scheduling-cycle'>;
  readonly plugins: readonly SchedulerPlugin[];
  readonly client: Client;
  readonly clock: { now(): number };
  readonly events: EventRecorder;
}

/** Makes room for an unschedulable Pod by deleting lower-priority Pods. */
export class Preemptor {
  readonly #options: PreemptorOptions;
  /** The current Pod and nodes, which `#fits` reads. */
  #pod: Pod = {};
  #nodeInfos: readonly NodeInfo[] = [];

  constructor(options: PreemptorOptions) {
    this.#options = options;
  }

  /**
   * Preempts victims and returns the Pod with its nominated node, or undefined if preemption can't
   * help.
   */
  preempt(pod: Stored<Pod>, nodeInfos: readonly NodeInfo[]): Pod | undefined {
    const { parts, client } = this.#options;
    // Usually all Pods have the same priority, so there's no need to call the exercise's code.
    const hasLowerPriority = (each: Pod) => getPodPriority(each) < getPodPriority(pod);
    if (!nodeInfos.some(({ pods }) => pods.some(hasLowerPriority))) return undefined;
    this.#pod = pod;
    this.#nodeInfos = nodeInfos;
    const candidate = parts['scheduler/preemption'].preempt(
      pod,
      this.#findCandidateNodes(),
      // Preemption is so rare that a cache would cost more than this list.
      client.list('poddisruptionbudgets').items,
      this.#fits,
    );
    if (!candidate) return undefined;
    for (const victim of candidate.victims) this.#deleteVictim(victim, candidate.nodeName);
    return this.#nominate(pod, candidate.nodeName);
  }

  /** Returns the nodes where removing Pods could help. It wouldn't remove a taint, for example. */
  #findCandidateNodes(): NodeInfo[] {
    const { parts, plugins } = this.#options;
    const { refusals } = parts['scheduler/scheduling-cycle'].filterNodes(
      plugins,
      this.#pod,
      this.#nodeInfos,
    );
    const names = refusals
      .filter(({ status }) => status.code === 'Unschedulable')
      .map(({ nodeName }) => nodeName);
    return this.#nodeInfos.filter(({ node }) => names.includes(keyOf(node)));
  }

  /**
   * A single function is reused for all calls, because the learner's sandbox retains everything
   * passed to it.
   */
  readonly #fits = (nodeName: string, pods: readonly Pod[]): boolean => {
    const current = this.#nodeInfos.find(({ node }) => keyOf(node) === nodeName);
    if (!current) return false;
    const nodeInfo = { ...current, pods };
    const allNodeInfos = replaceNode(this.#nodeInfos, nodeInfo);
    return this.#options.plugins.every(
      ({ filter }) => !filter || filter(this.#pod, nodeInfo, allNodeInfos).code === 'Success',
    );
  };

  /** Upstream: kubernetes pkg/scheduler/framework/preemption/preemption.go, prepareCandidate. */
  #deleteVictim(victim: Pod, nodeName: string): void {
    const { client, clock, events } = this.#options;
    const { namespace = '', name = '', uid, deletionTimestamp } = victim.metadata ?? {};
    if (deletionTimestamp) return;
    const conditionMessage = 'default-scheduler: preempting to accommodate a higher priority pod';
    const condition = createDisruptionTarget(
      'PreemptionByScheduler',
      conditionMessage,
      clock.now(),
    );
    const patch = { status: { conditions: [condition] } };
    ignoreApiError(() => {
      client.patch('pods', namespace, name, { type: 'strategic', patch }, 'status');
      client.delete('pods', namespace, name, uid ? { preconditions: { uid } } : {});
      const message = `Preempted by pod ${this.#pod.metadata?.uid} on node ${nodeName}`;
      events.event(victim, 'Normal', 'Preempted', message);
    });
  }

  #nominate(pod: Stored<Pod>, nominatedNodeName: string): Pod {
    const { namespace = '', name } = pod.metadata;
    const patch = { status: { nominatedNodeName } };
    ignoreApiError(() =>
      this.#options.client.patch('pods', namespace, name, { type: 'merge', patch }, 'status'),
    );
    return { ...pod, status: { ...pod.status, nominatedNodeName } };
  }
}
