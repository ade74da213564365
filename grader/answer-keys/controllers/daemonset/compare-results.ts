import { type Pod, targetNode } from 'course/kit';
import { expect } from 'vitest';
import type { DaemonNode, DaemonPod, PodPlan } from '#exercise/controllers/daemonset';
import { judgeNode } from '#reference/controllers/daemonset';
import { nameOf } from './describe.ts';
import { returnedNames } from './logged-calls.ts';
import { sortedNames } from './objects.ts';

/** A plan as sorted names. */
export type PlanNames = Readonly<Record<keyof PodPlan, readonly string[]>>;

export function toPlanNames({ missing, surplus }: PodPlan): PlanNames {
  return { missing: [...missing].sort(), surplus: sortedNames(surplus) };
}

/** Compares a result of `planPods`, and names the rule for the first Pod that's wrong. */
export function comparePlan(
  nodes: readonly DaemonNode[],
  pods: readonly Pod[],
  plan: PodPlan,
  expected: PlanNames,
): void {
  const { missing, surplus } = toPlanNames(plan);
  expect(missing, 'Rule 8. Compared: the nodes returned as missing, sorted').toEqual(
    expected.missing,
  );
  const wrong = pods.find((pod) => isMisjudged(pod, surplus, expected.surplus));
  const note = wrong ? explainSurplus(nodes, pods, wrong) : 'Rules 9 and 10';
  expect(surplus, `${note}. Compared: the Pods returned as surplus, sorted`).toEqual(
    expected.surplus,
  );
}

function explainSurplus(nodes: readonly DaemonNode[], pods: readonly Pod[], pod: Pod): string {
  const node = nodes.find(({ name }) => name === targetNode(pod));
  if (pod.metadata?.deletionTimestamp)
    return `Rules 7 and ${node ? 9 : 10}: Pod \`${nameOf(pod)}\` is already terminating`;
  const unscheduled = pod.spec?.nodeName ? '' : ' has no nodeName yet, but targetNode says that it';
  const place = `Pod \`${nameOf(pod)}\`${unscheduled} belongs to ${targetNode(pod)}`;
  const onNode = pods.filter((each) => targetNode(each) === targetNode(pod)).map(nameOf);
  return node
    ? `Rule 9: ${place}, where shouldContinue is ${judgeNode(node).shouldContinue}. That node's Pods are [${onNode.join(', ')}]`
    : `Rule 10: ${place}, which isn't in nodes`;
}

/** Compares a result of `podsToReplace`, and names the rule for the first Pod that's wrong. */
export function compareReplaced(
  pods: readonly DaemonPod[],
  maxUnavailable: number,
  result: readonly Pod[],
  expected: readonly string[],
): void {
  const names = sortedNames(result);
  const wrong = pods.filter(({ pod }) => isMisjudged(pod, names, expected));
  expect(names, `${explainReplaced(pods, maxUnavailable, wrong)}. ${returnedNames}`).toEqual(
    expected,
  );
}

function explainReplaced(
  pods: readonly DaemonPod[],
  maxUnavailable: number,
  wrong: readonly DaemonPod[],
): string {
  const first = wrong.find(({ isOld, isAvailable }) => !isOld || !isAvailable);
  if (first)
    return `Rule ${first.isAvailable ? 14 : 13}: Pod \`${nameOf(first.pod)}\` is ${first.isOld ? 'old and unavailable' : 'new, and only old Pods are deleted'}`;
  const unavailable = pods.filter(({ isAvailable }) => !isAvailable).length;
  const candidates = pods
    .filter(({ isOld, isAvailable }) => isOld && isAvailable)
    .map(({ pod }) => nameOf(pod));
  return `Rule 14: ${pods.some(({ isOld }) => !isOld) ? 'Keeping the new Pods is right. ' : ''}With ${unavailable} unavailable now and a limit of ${maxUnavailable}, there's room to delete ${Math.max(0, maxUnavailable - unavailable)} of the available old Pods, [${candidates.join(', ')}]`;
}

function isMisjudged(pod: Pod, actual: readonly string[], expected: readonly string[]): boolean {
  return actual.includes(nameOf(pod)) !== expected.includes(nameOf(pod));
}
