import type { Pod, Quantity, Stored } from 'course/kit';
import { rejectForPorts } from './host-ports.ts';
import { isRejected, type Rejection, rejectForResources } from './rejection.ts';

/** Decides once for each Pod whether the node admits it. Older Pods go first. */
export class PodAdmission {
  readonly #allocatable: Readonly<Record<string, Quantity>>;
  readonly #admitted = new Set<string>();
  readonly #rejected = new Map<string, Rejection>();

  /** `admitted` holds the uids of the Pods that a previous kubelet admitted. */
  constructor(allocatable: Readonly<Record<string, Quantity>>, admitted: readonly string[]) {
    this.#allocatable = allocatable;
    this.#admitted = new Set(admitted);
  }

  /** Admits or rejects the new Pods. `pods` must hold all of the node's Pods. */
  update(pods: readonly Stored<Pod>[]): void {
    const uids = new Set(pods.map(({ metadata }) => metadata.uid));
    for (const uid of this.#admitted) {
      if (!uids.has(uid)) this.#admitted.delete(uid);
    }
    for (const uid of this.#rejected.keys()) {
      if (!uids.has(uid)) this.#rejected.delete(uid);
    }
    const createdAt = ({ metadata }: Stored<Pod>) => Date.parse(metadata.creationTimestamp);
    for (const pod of pods.toSorted((a, b) => createdAt(a) - createdAt(b))) this.#admit(pod, pods);
  }

  /** Returns why a Pod was rejected, if it was. */
  rejectionOf({ metadata }: Stored<Pod>): Rejection | undefined {
    return this.#rejected.get(metadata.uid);
  }

  #admit(pod: Stored<Pod>, pods: readonly Stored<Pod>[]): void {
    const { uid, deletionTimestamp } = pod.metadata;
    if (this.#admitted.has(uid) || this.#rejected.has(uid) || isRejected(pod)) return;
    // A Pod that has finished or is being deleted needs no resources.
    const needsResources = !isFinished(pod) && deletionTimestamp === undefined;
    const others = pods.filter(
      (each) => this.#admitted.has(each.metadata.uid) && !isFinished(each),
    );
    const rejection =
      needsResources &&
      (rejectForResources(pod, others, this.#allocatable) ?? rejectForPorts(pod, others));
    if (rejection) this.#rejected.set(uid, rejection);
    else this.#admitted.add(uid);
  }
}

export function isFinished({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}
