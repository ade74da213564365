import {
  type Client,
  type Clock,
  type Controller,
  deepEqual,
  type EventRecorder,
  type Informer,
  type Pod,
  type StatefulSet,
  type Stored,
  type SyncResult,
  splitKey,
  type WorkQueue,
} from 'course/kit';
import type * as Exercise from '#exercise/controllers/statefulset';
import { findObject } from '../../client/find-object.ts';
import { msUntilAvailable } from '../availability.ts';
import { captureError } from '../capture-error.ts';
import { claimObjects } from '../claim-objects.ts';
import { buildPod, enqueueOwnersOnChange, listOwnedPods } from '../owned-pods.ts';
import { recordRevision, revisionLabel } from '../record-revision.ts';
import { buildVolumeClaims, withClaimVolumes } from './claims.ts';
import { findTemplate } from './find-template.ts';
import { isScaleDownBlocked } from './scale-down.ts';
import { computeStatefulSetStatus } from './statefulset-status.ts';

/** The dependencies of a StatefulSetController. */
export interface StatefulSetControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly queue: WorkQueue;
  readonly statefulSets: Informer<StatefulSet>;
  readonly pods: Informer<Pod>;
  /** The exercise's module, which decides which Pods to create and delete. */
  readonly planner: Pick<typeof Exercise, 'planPods' | 'revisionFor'>;
}

/** Maintains a StatefulSet's numbered Pods, each with a stable name and its own volumes. */
export class StatefulSetController implements Controller {
  readonly #options: StatefulSetControllerOptions;

  constructor(options: StatefulSetControllerOptions) {
    this.#options = options;
    enqueueOwnersOnChange(options.queue, 'StatefulSet', options.statefulSets, options.pods);
  }

  sync(key: string): SyncResult {
    const { client, clock, planner } = this.#options;
    const { namespace, name } = splitKey(key);
    const set = findObject(client, 'statefulsets', namespace, name);
    if (!set?.spec || set.metadata.deletionTimestamp) return undefined;
    const revision = recordRevision(client, set).metadata.name;
    const candidates = client
      .list('pods', namespace)
      .items.filter((pod) => readOrdinal(set, pod) !== undefined);
    claimObjects(client, 'pods', set, candidates);
    const pods = listOwnedPods(client, set);
    const plan = planner.planPods(set, pods, revision, clock.now());
    const byOrdinal = new Map(pods.map((pod) => [readOrdinal(set, pod) ?? -1, pod]));
    const surplus = plan.delete.filter((ordinal) => !isScaleDownBlocked(set, byOrdinal, ordinal));
    const failure = captureError(() => {
      for (const ordinal of plan.create)
        this.#withEvent('Create', set, ordinal, () => this.#createPod(set, ordinal, revision));
      for (const ordinal of surplus)
        this.#withEvent('Delete', set, ordinal, () => this.#deletePod(set, ordinal));
    });
    const remaining = listOwnedPods(client, set);
    const status = computeStatefulSetStatus(set, remaining, revision, clock.now());
    if (!deepEqual(status, set.status ?? {}))
      client.updateStatus('statefulsets', { ...set, status });
    if (failure) throw failure;
    const waits = remaining.map((pod) =>
      msUntilAvailable(pod, set.spec!.minReadySeconds, clock.now()),
    );
    const next = Math.min(...waits.filter((ms) => ms > 0));
    return Number.isFinite(next) ? { requeueAfterMs: next } : undefined;
  }

  /** Creates or deletes a Pod, and records an event for the success or failure. */
  #withEvent(
    verb: 'Create' | 'Delete',
    set: Stored<StatefulSet>,
    ordinal: number,
    send: () => void,
  ): void {
    const { events } = this.#options;
    const subject = `${verb.toLowerCase()} Pod ${podName(set, ordinal)} in StatefulSet ${set.metadata.name}`;
    try {
      send();
      events.event(set, 'Normal', `Successful${verb}`, `${subject} successful`);
    } catch (error) {
      const { message } = error as Error;
      events.event(set, 'Warning', `Failed${verb}`, `${subject} failed error: ${message}`);
      throw error;
    }
  }

  #createPod(set: Stored<StatefulSet>, ordinal: number, newest: string): void {
    const { client, planner } = this.#options;
    const name = podName(set, ordinal);
    for (const claim of buildVolumeClaims(set, name)) {
      const { namespace = '', name: claimName = '' } = claim.metadata ?? {};
      if (!findObject(client, 'persistentvolumeclaims', namespace, claimName))
        client.create('persistentvolumeclaims', claim);
    }
    const targetRevision = planner.revisionFor(set, ordinal, newest);
    const { template, revision } = findTemplate(client, set, targetRevision, newest);
    const labels = {
      'apps.kubernetes.io/pod-index': String(ordinal),
      [revisionLabel]: revision,
      'statefulset.kubernetes.io/pod-name': name,
    };
    const pod = buildPod(set, template, { name, labels });
    const subdomain = set.spec!.serviceName;
    const spec = withClaimVolumes({ ...pod.spec!, hostname: name, subdomain }, set, name);
    client.create('pods', { ...pod, spec });
  }

  #deletePod(set: Stored<StatefulSet>, ordinal: number): void {
    this.#options.client.delete('pods', set.metadata.namespace ?? '', podName(set, ordinal));
  }
}

/** Returns the ordinal in a Pod's name, or undefined if the name doesn't belong to this set. */
function readOrdinal(set: Stored<StatefulSet>, { metadata }: Stored<Pod>): number | undefined {
  const ordinal = Number(metadata.name.split('-').at(-1));
  return metadata.name === podName(set, ordinal) ? ordinal : undefined;
}

function podName({ metadata }: Stored<StatefulSet>, ordinal: number): string {
  return `${metadata.name}-${ordinal}`;
}
