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
 * How important a new Pod is, by its class. Throws ApiError 403 when there is no such class, or the Pod says something else.
 * Upstream: kubernetes plugin/pkg/admission/priority/admission.go.
 */
export function findPriority(pod: Pod, registries: Client): Partial<PodSpec> {
  const { priorityClassName: name, ...own } = pod.spec ?? { containers: [] };
  const found = name ? findClass(name, registries) : findUsualClass(registries);
  const refuse = (why: string) =>
    forbidden(apiResources.pods, pod.metadata?.generateName || (pod.metadata?.name ?? ''), why);
  if (name && !found) throw refuse(`no PriorityClass with name ${name} was found`);
  const { value: priority = 0, preemptionPolicy = 'PreemptLowerPriority', metadata } = found ?? {};
  const compare = (what: string, given: unknown, computed: unknown) => {
    if (given === undefined || given === computed) return;
    throw refuse(
      `the ${what} (${given}) must not be provided in pod spec; priority admission controller computed ${computed} from the given PriorityClass name`,
    );
  };
  compare('integer value of priority', own.priority, priority);
  compare('string value of PreemptionPolicy', own.preemptionPolicy, preemptionPolicy);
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
