import type { Expectations } from '../controller/expectations.ts';
import type { Informer } from '../controller/informer.ts';
import { keyOf } from '../controller/object-key.ts';
import type { WorkQueue } from '../controller/work-queue.ts';
import type { EndpointSlice, Pod, Service, Stored } from '../kubernetes.ts';
import { matchesLabelSelector } from '../selectors.ts';
import { serviceKeyOf } from './slice.ts';

/** The informers for a Service's changes, and the queue for its key. */
export interface ServiceNews {
  readonly services: Informer<Service>;
  readonly pods: Informer<Pod>;
  readonly endpointSlices: Informer<EndpointSlice>;
  readonly queue: WorkQueue;
  readonly expectations: Expectations;
}

/** Reports whether the controller creates slices for a Service. Without a selector, someone else manages its endpoints. */
export function hasSelector({ spec }: Service): boolean {
  return spec?.type !== 'ExternalName' && Object.keys(spec?.selector ?? {}).length > 0;
}

/** Reports whether a Service's selector matches a Pod's labels. */
export function selectsPod({ spec }: Service, { metadata }: Stored<Pod>): boolean {
  const { selector: matchLabels } = spec ?? {};
  return matchesLabelSelector(matchLabels && { matchLabels }, metadata.labels);
}

/**
 * Enqueues a Service's key on any change to it, its slices, or a Pod that it selects or used to select. Each new slice
 * fulfills one expected creation.
 */
export function wakeServices(deps: ServiceNews): void {
  const { services, pods, endpointSlices, queue, expectations } = deps;
  services.addEventHandler({
    onAdd: (service) => queue.add(keyOf(service)),
    onUpdate: (_, service) => queue.add(keyOf(service)),
    onDelete: (deleted) => queue.add('lastKnown' in deleted ? deleted.key : keyOf(deleted)),
  });
  const enqueueOwner = (slice: Stored<EndpointSlice>) => {
    const key = serviceKeyOf(slice);
    if (key) queue.add(key);
  };
  endpointSlices.addEventHandler({
    onAdd: (slice) => {
      const key = serviceKeyOf(slice);
      if (key) expectations.creationObserved(key);
      enqueueOwner(slice);
    },
    onUpdate: (before, after) => {
      enqueueOwner(before);
      enqueueOwner(after);
    },
    onDelete: (deleted) => enqueueOwner('lastKnown' in deleted ? deleted.lastKnown : deleted),
  });
  const enqueueMatchingServices = (pod: Stored<Pod>) => {
    for (const service of services.list(pod.metadata.namespace)) {
      if (hasSelector(service) && selectsPod(service, pod)) queue.add(keyOf(service));
    }
  };
  pods.addEventHandler({
    onAdd: enqueueMatchingServices,
    onUpdate: (before, after) => {
      if (before.metadata.resourceVersion === after.metadata.resourceVersion) return;
      enqueueMatchingServices(before);
      enqueueMatchingServices(after);
    },
    onDelete: (deleted) =>
      enqueueMatchingServices('lastKnown' in deleted ? deleted.lastKnown : deleted),
  });
}
