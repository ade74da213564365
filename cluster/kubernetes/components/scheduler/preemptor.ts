import {
  type Client,
  type EventRecorder,
  keyOf,
  type NodeInfo,
  type Pod,
  type SchedulerPlugin,
  type Status,
  type Stored,
} from 'course/kit';
import { getPodRequest, toNumber } from '#kubernetes-logic';
import { ignoreApiError } from '../../ignore-api-error.ts';
import type { ClusterParts } from '../../parts.ts';
import { createDisruptionTarget } from '../disruption/disruption-target.ts';
import { getPodPriority, replaceNode } from './nominations.ts';
import { notHelpful, noVictims, tallyReasons } from './post-filter-message.ts';

type Candidate = NonNullable<ReturnType<ClusterParts['scheduler/preemption']['preempt']>>;

export interface PreemptorOptions {
  readonly parts: Pick<ClusterParts, 'scheduler/preemption'>;
  readonly plugins: readonly SchedulerPlugin[];
  readonly client: Client;
  readonly clock: { now(): number };
  readonly events: EventRecorder;
}

/** Makes room for an unschedulable Pod by deleting lower-priority Pods. */
export class Preemptor {
  readonly #options: PreemptorOptions;
  /** Each node's first rejection in the current scheduling cycle. */
  readonly #rejections = new Map<string, Status>();
  /** The current Pod and nodes, which `#fits` reads. */
  #pod: Pod = {};
  #nodeInfos: readonly NodeInfo[] = [];

  constructor(options: PreemptorOptions) {
    this.#options = options;
  }

  /** Wraps a plugin to record its rejections, so that preemption doesn't have to filter again. */
  wrapPlugin({ filter, ...plugin }: SchedulerPlugin): SchedulerPlugin {
    if (!filter) return plugin;
    return {
      ...plugin,
      filter: (pod, nodeInfo, nodeInfos) => {
        const status = filter(pod, nodeInfo, nodeInfos);
        const nodeName = keyOf(nodeInfo.node);
        if (status.code !== 'Success' && !this.#rejections.has(nodeName))
          this.#rejections.set(nodeName, status);
        return status;
      },
    };
  }

  /** Forgets the last Pod's rejections. */
  endCycle(): void {
    this.#rejections.clear();
  }

  /** Picks a node and its victims for the Pod that was just rejected, or returns why it can't. */
  findCandidate(pod: Stored<Pod>, nodeInfos: readonly NodeInfo[]): Candidate | string {
    const { parts, client } = this.#options;
    if (pod.spec?.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never';
    this.#pod = pod;
    this.#nodeInfos = nodeInfos;
    const helpful = nodeInfos.filter((each) => this.#canHelp(each));
    // Usually all Pods have the same priority, so there's no need to call the exercise's code.
    if (helpful.some(({ pods }) => pods.some(this.#hasLowerPriority))) {
      const { preempt, mayPreempt } = parts['scheduler/preemption'];
      // Preemption is so rare that a cache would cost more than this list.
      const candidate = preempt(
        pod,
        helpful,
        client.list('poddisruptionbudgets').items,
        this.#fits,
      );
      if (candidate) return candidate;
      if (pod.status?.nominatedNodeName && !mayPreempt(pod, helpful))
        return 'not eligible due to a terminating pod on the nominated node';
    }
    return tallyReasons(
      nodeInfos.map((each) => (helpful.includes(each) ? this.#explain(each) : [notHelpful])),
    );
  }

  /** Deletes the victims and returns the Pod with its nominated node. */
  preempt(pod: Stored<Pod>, { victims, nodeName }: Candidate): Pod {
    for (const victim of victims) this.#deleteVictim(victim, nodeName);
    return this.#nominate(pod, nodeName);
  }

  /**
   * Returns true if removing Pods could help on this node. It wouldn't remove a taint, or make the
   * node any larger. The exercise's filter doesn't report the second case.
   */
  #canHelp({ node }: NodeInfo): boolean {
    const status = this.#rejections.get(keyOf(node));
    const isTooSmall = (reason: string) => {
      const [, name] = /^Insufficient (.+)/.exec(reason) ?? [];
      if (!name) return false;
      return (
        getPodRequest(this.#pod, name) > toNumber(name, node.status?.allocatable?.[name] ?? '0')
      );
    };
    return status?.code === 'Unschedulable' && !status.reasons.some(isTooSmall);
  }

  /** Returns why the Pod can't run on a node even without the lower-priority Pods. */
  #explain({ node, pods }: NodeInfo): readonly string[] {
    const staying = pods.filter((each) => !this.#hasLowerPriority(each));
    const status = staying.length < pods.length ? this.#filter(keyOf(node), staying) : undefined;
    return status?.reasons ?? [noVictims];
  }

  readonly #hasLowerPriority = (other: Pod): boolean =>
    getPodPriority(other) < getPodPriority(this.#pod);

  /**
   * A single function is reused for all calls, because the learner's sandbox retains everything
   * passed to it.
   */
  readonly #fits = (nodeName: string, pods: readonly Pod[]): boolean =>
    !this.#filter(nodeName, pods);

  /** Returns the first rejection that the node would get if it had only these Pods. */
  #filter(nodeName: string, pods: readonly Pod[]): Status | undefined {
    const current = this.#nodeInfos.find(({ node }) => keyOf(node) === nodeName);
    if (!current) return { code: 'Error', reasons: ['node not found'] };
    const nodeInfo = { ...current, pods };
    const allNodeInfos = replaceNode(this.#nodeInfos, nodeInfo);
    for (const { filter } of this.#options.plugins) {
      const status = filter?.(this.#pod, nodeInfo, allNodeInfos);
      if (status && status.code !== 'Success') return status;
    }
    return undefined;
  }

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
