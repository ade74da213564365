import {
  type Client,
  type Clock,
  claimsOf,
  type EventRecorder,
  formatTime,
  keyOf,
  type Pod,
  type Random,
  type Stored,
  splitKey,
} from 'course/kit';
import { createDeviceEvaluator } from '../../apiserver/cel/device-evaluator.ts';
import type { Component } from '../../component.ts';
import { explanationReasons } from '../../events/event-recorder.ts';
import { ignoreApiError } from '../../ignore-api-error.ts';
import type { Loaders } from '../../loaders.ts';
import type { Caches } from '../../manager/caches.ts';
import type { ClusterParts } from '../../parts.ts';
import { noDevicesHint } from '../gpu-driver/gpu-label.ts';
import { awaitsGeneratedClaim, usesDevices } from '../resource-claim/pod-claims.ts';
import { describePlacement } from './describe-placement.ts';
import { DeviceRetries } from './devices/device-retries.ts';
import { DynamicResources } from './devices/dynamic-resources.ts';
import { isScaledDown } from './effective-requests.ts';
import { Nominations } from './nominations.ts';
import { addPostFilterMessage, notHelpful, tallyReasons } from './post-filter-message.ts';
import { Preemptor } from './preemptor.ts';
import { createSchedulerPlugins } from './scheduler-plugins.ts';
import { ScoreSheet } from './score-sheet.ts';
import { VolumeBinding } from './volume-binding.ts';

type Scheduler = InstanceType<ClusterParts['scheduler/scheduling-cycle']['Scheduler']>;
type Outcome = NonNullable<ReturnType<Scheduler['scheduleOne']>>;
type SchedulingFailure = Extract<Outcome, { readonly message: string }>;

/** Limits the Pods scheduled in one turn, so that other components don't wait too long to run. */
const maxPodsPerTurn = 200;
/** Searching a node for devices can take much longer than all the other filters. */
const maxDeviceSearchesPerTurn = 4;

export interface KubeSchedulerOptions {
  readonly parts: ClusterParts;
  readonly client: Client;
  readonly caches: Caches;
  readonly clock: Clock;
  readonly random: Random;
  readonly events: EventRecorder;
  readonly loadCel: Loaders['loadCel'];
  /** Adds Events with the numbers behind each decision, which upstream doesn't have. */
  readonly explains: boolean;
}

/**
 * kube-scheduler: watches Pods and nodes, picks a node for each Pod and binds it. The scheduling
 * cycle comes from the exercises' modules (`parts`). This class feeds it informer events, holds
 * back Pods until their volumes and ResourceClaims exist, and reports the outcomes. After a
 * preemption, a nomination reserves the freed space for the preempting Pod.
 */
export class KubeScheduler implements Component {
  readonly name = 'scheduler';
  readonly #options: KubeSchedulerOptions;
  readonly #scheduler: Scheduler;
  readonly #nominations = new Nominations();
  readonly #preemptor: Preemptor;
  readonly #sheet: ScoreSheet | undefined;
  readonly #volumes: VolumeBinding;
  readonly #devices: DynamicResources;
  readonly #deviceRetries: DeviceRetries;
  /** The Pods that are waiting for volumes or claims, with the message last reported for each. */
  readonly #waiting = new Map<string, string>();

  constructor(options: KubeSchedulerOptions) {
    this.#options = options;
    const { parts, client, caches, random } = options;
    const nominations = this.#nominations;
    this.#volumes = new VolumeBinding(parts, client);
    const evaluate = createDeviceEvaluator(options.loadCel);
    this.#devices = new DynamicResources({ parts, client, evaluate });
    this.#deviceRetries = new DeviceRetries(caches);
    const plugins = [
      ...createSchedulerPlugins(parts),
      this.#volumes.plugin,
      this.#devices.plugin,
    ].map((each) => nominations.wrapPlugin(each));
    this.#preemptor = new Preemptor({ ...options, plugins });
    this.#sheet = options.explains ? new ScoreSheet() : undefined;
    const scheduler = new parts['scheduler/scheduling-cycle'].Scheduler({
      random,
      plugins: plugins.map((each) => this.#preemptor.wrapPlugin(this.#sheet?.wrap(each) ?? each)),
      bind: (pod, node) => {
        this.#devices.reserve(pod, node);
        client.bind(pod.metadata?.namespace ?? '', pod.metadata?.name ?? '', node);
      },
    });
    this.#scheduler = scheduler;
    caches.of('nodes').addEventHandler({
      onAdd: (node) => scheduler.nodeChanged(node),
      onUpdate: (_, node) => scheduler.nodeChanged(node),
      onDelete: (deleted) =>
        scheduler.nodeDeleted('lastKnown' in deleted ? deleted.lastKnown : deleted),
    });
    caches.of('pods').addEventHandler({
      onAdd: (pod) => this.#handlePod(pod),
      onUpdate: (old, pod) => {
        // A deletion is the only event that tells the queue about freed room.
        if (isScaledDown(old, pod)) scheduler.podDeleted(old);
        this.#handlePod(pod);
      },
      onDelete: (deleted) => {
        const pod = 'lastKnown' in deleted ? deleted.lastKnown : deleted;
        nominations.forget(keyOf(pod));
        this.#waiting.delete(keyOf(pod));
        this.#deviceRetries.forget(keyOf(pod));
        scheduler.podDeleted(pod);
      },
    });
  }

  #handlePod(pod: Pod): void {
    if (pod.spec?.schedulingGates?.length) return;
    this.#nominations.update(pod);
    const key = keyOf(pod);
    const { nodeName, schedulerName } = pod.spec ?? {};
    if (usesDevices(pod)) this.#deviceRetries.watch();
    const hasClaims = claimsOf(pod).length > 0 || usesDevices(pod);
    if (nodeName || schedulerName !== 'default-scheduler' || !hasClaims) {
      this.#waiting.delete(key);
      this.#deviceRetries.forget(key);
      this.#scheduler.podChanged(pod, this.#options.clock.now());
    } else if (!this.#waiting.has(key) && !awaitsGeneratedClaim(pod)) this.#waiting.set(key, '');
  }

  /** Removing a Pod and adding it again is the only way to make the queue retry it now. */
  #retryPodsWithDevices(): void {
    for (const key of this.#deviceRetries.takeDue()) {
      const { namespace, name } = splitKey(key);
      const pod = this.#options.caches.of('pods').get(namespace, name);
      if (!pod) continue;
      this.#scheduler.podDeleted(pod);
      this.#handlePod(pod);
    }
  }

  /** Adds waiting Pods to the scheduling queue once their volumes and claims are available. */
  #checkWaitingPods(): void {
    const { caches, clock } = this.#options;
    for (const [key, lastMessage] of this.#waiting) {
      const { namespace, name } = splitKey(key);
      const pod = caches.of('pods').get(namespace, name);
      const message = pod && this.#getWaitMessage(pod);
      if (pod && message) {
        if (message === lastMessage) continue;
        this.#waiting.set(key, message);
        this.#reportFailure(pod, { pod: key, reason: 'Unschedulable', message });
      } else {
        this.#waiting.delete(key);
        if (pod) this.#scheduler.podChanged(pod, clock.now());
      }
    }
  }

  #getWaitMessage(pod: Pod): string | undefined {
    const volumeReason = this.#volumes.getWaitReason(pod);
    const reason = volumeReason ?? this.#devices.getWaitReason(pod);
    if (!reason) return undefined;
    const nodes = this.#options.caches.of('nodes').list();
    const message = `0/${nodes.length} nodes are available: ${reason}.`;
    // After a volume's reason, 1.34.3 has no preemption clause, just a stray "not found".
    if (volumeReason) return message;
    return addPostFilterMessage(message, tallyReasons(nodes.map(() => [notHelpful])), false);
  }

  turn(): void {
    const { caches, clock } = this.#options;
    caches.poll();
    this.#retryPodsWithDevices();
    this.#checkWaitingPods();
    let searches = 0;
    for (let attempts = 0; attempts < maxPodsPerTurn; attempts++) {
      this.#sheet?.clear();
      const result = this.#scheduler.scheduleOne(clock.now());
      if (!result) break;
      const outcome = 'message' in result ? result : this.#scheduler.bindOne(clock.now());
      if (outcome) this.#handleOutcome(outcome);
      this.#preemptor.endCycle();
      searches += this.#devices.endCycle();
      if (searches >= maxDeviceSearchesPerTurn) break;
    }
  }

  /**
   * Reports an outcome so that `kubectl describe pod` shows it, and tries preemption for an
   * unschedulable Pod.
   */
  #handleOutcome(outcome: Outcome): void {
    const { caches, events } = this.#options;
    const { namespace, name } = splitKey(outcome.pod);
    const pod = caches.of('pods').get(namespace, name);
    if (!pod) return;
    if ('message' in outcome) {
      if (usesDevices(pod)) this.#deviceRetries.add(pod);
      if (outcome.reason === 'Unschedulable' && !this.#devices.releaseUnavailable(pod))
        this.#tryPreemption(pod, outcome);
      else this.#reportFailure(pod, outcome);
    } else {
      this.#nominations.forget(outcome.pod);
      this.#deviceRetries.forget(outcome.pod);
      const message = `Successfully assigned ${outcome.pod} to ${outcome.nodeName}`;
      events.event(pod, 'Normal', 'Scheduled', message);
    }
    this.#explain(pod, 'message' in outcome ? undefined : outcome.nodeName);
  }

  /** Reports the numbers behind a placement, or behind a lack of resources. */
  #explain(pod: Stored<Pod>, chosen: string | undefined): void {
    const results = this.#sheet?.results ?? [];
    const lacksRoom = results.some(({ rejectedBy }) => rejectedBy === 'NodeResourcesFit');
    if (results.length === 0 || !(chosen || lacksRoom)) return;
    const reason = chosen ? explanationReasons.placed : explanationReasons.unplaced;
    this.#options.events.event(pod, 'Normal', reason, describePlacement(pod, results, chosen));
  }

  #reportFailure(pod: Stored<Pod>, failure: SchedulingFailure): void {
    const { client, events } = this.#options;
    events.event(pod, 'Warning', 'FailedScheduling', failure.message);
    if (usesDevices(pod) && client.list('resourceslices').items.length === 0)
      events.event(pod, 'Normal', 'NoDevices', noDevicesHint);
    this.#markUnscheduled(pod, failure);
  }

  /** Reports the failure, along with the reason if preemption can't help. */
  #tryPreemption(pod: Stored<Pod>, failure: SchedulingFailure): void {
    const nodeInfos = this.#scheduler.nodeInfos();
    const result = nodeInfos.length > 0 ? this.#preemptor.findCandidate(pod, nodeInfos) : undefined;
    const message =
      typeof result === 'string'
        ? addPostFilterMessage(failure.message, result, usesDevices(pod))
        : failure.message;
    this.#reportFailure(pod, { ...failure, message });
    // Record the nomination now. The watch event only arrives next turn, and by then another Pod
    // could have taken the space.
    if (typeof result === 'object') this.#nominations.update(this.#preemptor.preempt(pod, result));
  }

  #markUnscheduled(pod: Stored<Pod>, { reason, message }: SchedulingFailure): void {
    const { client, clock } = this.#options;
    const others = (pod.status?.conditions ?? []).filter(({ type }) => type !== 'PodScheduled');
    const oldCondition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
    const { generation } = pod.metadata;
    const isReported = oldCondition?.status === 'False' && oldCondition.message === message;
    if (isReported && oldCondition.observedGeneration === generation) return;
    const observed = generation === undefined ? {} : { observedGeneration: generation };
    const lastTransitionTime = formatTime(clock.now());
    const condition = {
      type: 'PodScheduled',
      status: 'False',
      reason,
      message,
      lastTransitionTime,
      ...observed,
    };
    const status = { ...pod.status, ...observed, conditions: [...others, condition] };
    // On a conflict, the next scheduling attempt reports it again.
    ignoreApiError(() => client.updateStatus('pods', { ...pod, status }));
  }
}
