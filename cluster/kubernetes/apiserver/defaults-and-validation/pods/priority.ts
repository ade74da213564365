import {
  apiResources,
  type Client,
  forbidden,
  type Pod,
  type PodSpec,
  type PriorityClass,
} from 'course/kit';
import { findObject } from '#small-cluster';
import { systemClasses } from '../priority-classes.ts';

/**
 * How important a new Pod is, by its class. Throws ApiError 403 when there is no such class, or the Pod says otherwise.
 * Settled by kubernetes plugin/pkg/admission/priority/admission.go.
 */
export function findPriority(pod: Pod, registries: Client): Partial<PodSpec> {
  const { priorityClassName: name } = pod.spec ?? {};
  const found = name ? findClass(name, registries) : findUsualClass(registries);
  const refuse = (why: string) => forbidden(apiResources.pods, pod.metadata?.generateName || (pod.metadata?.name ?? ''), why);
  if (name && !found) throw refuse(`no PriorityClass with name ${name} was found`);
  const { value: priority = 0, preemptionPolicy = 'PreemptLowerPriority', metadata } = found ?? {};
  const settled = [
    ['integer value of priority', pod.spec?.priority, priority],
    ['string value of PreemptionPolicy', pod.spec?.preemptionPolicy, preemptionPolicy],
  ] as const;
  for (const [what, sent, computed] of settled)
    if (sent !== undefined && sent !== computed)
      throw refuse(`the ${what} (${sent}) must not be provided in pod spec; priority admission controller computed ${computed} from the given PriorityClass name`);
  const priorityClassName = name || metadata?.name;
  return { priority, preemptionPolicy, ...(priorityClassName && { priorityClassName }) };
}

/** Those of the system are there even if somebody has deleted them. */
function findClass(name: string, registries: Client): PriorityClass | undefined {
  return (
    findObject(registries, 'priorityclasses', '', name) ??
    systemClasses.find(({ metadata }) => metadata?.name === name)
  );
}

/** The class of Pods that name none. Of several, the one with the lowest value. */
function findUsualClass(registries: Client): PriorityClass | undefined {
  const usual = registries
    .list('priorityclasses')
    .items.filter(({ globalDefault }) => globalDefault);
  return usual.sort((a, b) => (a.value ?? 0) - (b.value ?? 0))[0];
}
