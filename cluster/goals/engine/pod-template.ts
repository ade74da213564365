import {
  type Container,
  matchesLabelSelector,
  type Node,
  type NodeSelectorRequirement,
  type PodSpec,
  type Probe,
  type StringMap,
} from 'course/kit';
import type { GoalCluster } from './goal-cluster.ts';

/**
 * Returns the spec of a Deployment's Pod template, or undefined if the Deployment doesn't exist.
 */
export async function readPodSpec(
  cluster: GoalCluster,
  name: string,
): Promise<PodSpec | undefined> {
  return (await cluster.get('deployments', name))?.spec?.template.spec;
}

/** Builds a Deployment or DaemonSet whose Pods have the label `app=<name>`. */
export function buildWorkload(name: string, spec: PodSpec) {
  const labels = { app: name };
  const template = { metadata: { labels }, spec };
  return { metadata: { name }, spec: { selector: { matchLabels: labels }, template } };
}

/**
 * Returns roughly how long a new container can hang before a probe fails. Every attempt runs into
 * its timeout.
 */
export function getSecondsToFail(probe: Probe | undefined): number {
  if (!probe) return 0;
  const { initialDelaySeconds = 0, periodSeconds = 10, timeoutSeconds = 1 } = probe;
  const { failureThreshold = 3 } = probe;
  return initialDelaySeconds + failureThreshold * Math.max(periodSeconds, timeoutSeconds);
}

/** Joins a container's `command` and `args` into one line with normalized whitespace. */
export function commandLineOf(container: Container | undefined): string {
  const words = [...(container?.command ?? []), ...(container?.args ?? [])];
  return words.join(' ').replace(/\s+/g, ' ').trim();
}

/** Returns whether a Pod's node name, node selector and node affinity allow this node. */
export function allowsNode(
  { nodeName, nodeSelector = {}, affinity }: PodSpec,
  nodeObject: Node,
): boolean {
  const { name = '', labels } = nodeObject.metadata ?? {};
  if (nodeName) return nodeName === name;
  if (!matchesLabelSelector({ matchLabels: nodeSelector }, labels)) return false;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (!required) return true;
  return required.nodeSelectorTerms.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchExpressions.every((each) => isMet(each, labels)) &&
      matchFields.every((each) => isMet(each, { 'metadata.name': name })),
  );
}

function isMet(
  { key, operator, values }: NodeSelectorRequirement,
  labels: StringMap = {},
): boolean {
  if (operator === 'Gt') return Number(labels[key]) > Number(values?.[0]);
  if (operator === 'Lt') return Number(labels[key]) < Number(values?.[0]);
  return matchesLabelSelector({ matchExpressions: [{ key, operator, values }] }, labels);
}
