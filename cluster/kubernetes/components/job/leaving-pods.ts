import {
  type Client,
  controllerOf,
  type Job,
  type KubernetesList,
  type ListOptions,
  type Pod,
  podOutcome,
  type ResourceName,
  type ResourceTypes,
  type Stored,
  type StoredResource,
} from 'course/kit';
import { findObject, RelayClient } from '#small-cluster';

/**
 * A Pod that is being deleted has failed for most Jobs, and is replaced at once. Those with `podReplacementPolicy: Failed`
 * wait until it has ended: only then a `podFailurePolicy` can judge it. So their controller sees it as one that still works.
 * Upstream: kubernetes pkg/controller/job/job_controller.go, isPodFailed and onlyReplaceFailedPods.
 */
export class LeavingPods extends RelayClient {
  readonly #server: Client;

  constructor(server: Client) {
    super(server, (_, carryOut) => carryOut());
    this.#server = server;
  }

  override list<R extends ResourceName>(
    resource: R,
    namespace?: string,
    options?: ListOptions,
  ): KubernetesList<StoredResource<R>> {
    const list = super.list(resource, namespace, options);
    if (resource !== 'pods') return list;
    const items = (list.items as Stored<Pod>[]).map((pod) =>
      this.#isAwaited(pod) ? stay(pod) : pod,
    );
    return { ...list, items: items as typeof list.items };
  }

  /** What people read says the truth about them. */
  override updateStatus<R extends ResourceName>(
    resource: R,
    object: ResourceTypes[R],
  ): StoredResource<R> {
    if (resource !== 'jobs') return super.updateStatus(resource, object);
    const { metadata, status = {} } = object as Stored<Job>;
    const leaving = this.#server
      .list('pods', metadata.namespace)
      .items.filter(
        (pod) => controllerOf(pod)?.uid === metadata.uid && this.#isAwaited(pod),
      ).length;
    const { active = 0, terminating = 0 } = status;
    const told = { ...status, active: active - leaving, terminating: terminating + leaving };
    return super.updateStatus(resource, leaving > 0 ? { ...object, status: told } : object);
  }

  #isAwaited(pod: Stored<Pod>): boolean {
    const { deletionTimestamp, namespace = '' } = pod.metadata;
    const owner = controllerOf(pod);
    if (!deletionTimestamp || owner?.kind !== 'Job' || podOutcome(stay(pod))) return false;
    const { spec } = findObject(this.#server, 'jobs', namespace, owner.name) ?? {};
    return spec?.podReplacementPolicy === 'Failed';
  }
}

function stay({ metadata, ...pod }: Stored<Pod>): Stored<Pod> {
  const { deletionTimestamp: _, ...kept } = metadata;
  return { ...pod, metadata: kept };
}
