import { deepEqual, type Pod, type StatefulSet, type Stored } from 'course/kit';
import { expect } from 'vitest';
import { needOf, type Plan, planPods, revisionFor } from '#exercise/controllers/statefulset';
import * as reference from '#reference/controllers/statefulset';
import { attachCalls, batch } from '#suite';
import { explainPlan } from '../explain-plan.ts';
import { formatPlanCall, formatPod, formatSpec } from '../format-calls.ts';
import { buildPods, now, type PodStates, revisions, web } from '../objects.ts';

/** The spec fields that a test sets. If `replicas` is omitted, the spec doesn't have it either. */
type SpecOverrides = Partial<NonNullable<StatefulSet['spec']>>;

interface PlanOptions {
  /** With `late`, the status lacks the newest revision. With `back`, it's also the current one. */
  readonly status?: 'late' | 'back';
  readonly anyOrder?: boolean;
  /** A sentence about something that the call's description doesn't show. */
  readonly note?: string;
}

/** Checks the result of the learner's `planPods` for `web` and these Pods. */
export function expectPlan(
  { replicas, ...overrides }: SpecOverrides,
  pods: PodStates,
  expected: Plan,
  { status, anyOrder, note = '' }: PlanOptions = {},
): void {
  const [set, list] = [web(replicas, overrides), buildPods(pods)];
  if (status === 'late') set.status!.updateRevision = revisions.old;
  if (status === 'back') set.status!.currentRevision = revisions.new;
  let plan: Plan | undefined;
  attachCalls(() => [formatPlanCall(set, list, revisions.new, plan)]);
  plan = planPods(set, list, revisions.new, now);
  const actual = anyOrder ? sortPlan(plan) : plan;

  const compared = `Compared: the result of planPods${anyOrder ? ', with its ordinals sorted' : ''}`;
  const explanation = explainWaiting(set, pods, plan, expected) ?? explainPlan(set, list, plan);
  expect(actual, `${explanation} ${note} ${compared}`).toEqual(expected);
}

/**
 * Detects a Parallel plan that deletes no surplus Pods only because a wanted Pod isn't available,
 * by repeating the call with those Pods ready.
 */
function explainWaiting(
  set: Stored<StatefulSet>,
  pods: PodStates,
  plan: Plan,
  expected: Plan,
): string | undefined {
  const wanted = reference.wantedOrdinals(set);
  const mustScaleDown = expected.delete.some((each) => !wanted.includes(each));
  if (set.spec?.podManagementPolicy !== 'Parallel' || !mustScaleDown || !deepEqual(plan, wait))
    return undefined;
  const waiting = buildPods(pods)
    .filter((pod) => reference.needOf(set, pod, now) === 'wait')
    .map(reference.ordinalOf)
    .filter((each) => wanted.includes(each));
  if (waiting.length === 0) return undefined;
  const ready: PodStates = { ...pods, ...Object.fromEntries(waiting.map((i) => [i, 'ready'])) };
  const [retry] = batch(planPods, [[set, buildPods(ready), revisions.new, now]]);
  if (!retry || 'error' in retry || deepEqual(retry.value, wait)) return undefined;
  const names = waiting.map((each) => `web-${each}`).join(' and ');
  return `Rule 8: Your plan waits for ${names}, but with Parallel, it must not wait for any Pod. Here, fillOrdinals has nothing to create or delete, so it must return undefined, or removeSurplus never runs.`;
}

interface Case {
  readonly args: readonly unknown[];
  readonly expected: unknown;
  /** The call, followed by descriptions of its arguments. */
  readonly lines: readonly string[];
  readonly message?: string;
}

/** Makes the calls in one round trip. A failure shows only the call that went wrong. */
export function expectResults(fn: (...args: never[]) => unknown, cases: readonly Case[]): void {
  const outcomes = batch(
    fn,
    cases.map(({ args }) => args),
  );
  const show = (i: number) => attachCalls(() => [cases[i]!.lines.join('\n  ')]);
  const results = outcomes.map((outcome, i) => {
    show(i);
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  });
  for (const [i, { expected, lines, message = '' }] of cases.entries()) {
    show(i);
    expect(results[i], `${message} Compared: the result of ${lines[0]}`).toEqual(expected);
  }
}

/** Checks `needOf` for each Pod. `undefined` stands for an ordinal without a Pod. */
export function expectNeeds(
  overrides: SpecOverrides,
  ...cases: readonly [pod: Stored<Pod> | undefined, need: string, message?: string][]
): void {
  const set = web(3, overrides);
  expectResults(
    needOf,
    cases.map(([pod, expected, message]) => ({
      args: [set, pod, now],
      expected,
      message,
      lines: pod
        ? ['needOf(web, pod, now)', `pod: ${formatPod(pod, revisions.new)}`]
        : ['needOf(web, undefined, now)'],
    })),
  );
}

/** Checks `revisionFor` for each ordinal, with `web` set to 4 replicas. */
export function expectRevisions(
  overrides: SpecOverrides,
  byOrdinal: Readonly<Record<number, string>>,
): void {
  const set = web(4, overrides);
  const details = [
    `web.spec: ${formatSpec(set.spec)}`,
    `web.status.currentRevision: "${revisions.old}"`,
  ];
  const wanted = reference.wantedOrdinals(set);
  const partition = set.spec?.updateStrategy?.rollingUpdate?.partition;
  const message = partition
    ? `The ordinals start at ${wanted[0]}, so a partition of ${partition} covers [${wanted.slice(0, partition).join(', ')}].`
    : 'The set has no partition.';
  expectResults(
    revisionFor,
    Object.entries(byOrdinal).map(([ordinal, expected]) => ({
      args: [set, Number(ordinal), revisions.new],
      expected,
      message,
      lines: [`revisionFor(web, ${ordinal}, "${revisions.new}")`, ...details],
    })),
  );
}

/** Returns a plan that creates the Pods with these ordinals. */
export const create = (...ordinals: number[]): Plan => ({ create: ordinals, delete: [] });

/** Returns a plan that deletes the Pods with these ordinals. */
export const remove = (...ordinals: number[]): Plan => ({ create: [], delete: ordinals });

/** A plan that does nothing for now. */
export const wait: Plan = { create: [], delete: [] };

/** Sorts a plan's ordinals, for comparisons in which their order doesn't matter. */
export function sortPlan(plan: Plan): Plan {
  const sortOrdinals = (ordinals: readonly number[] = []) => [...ordinals].sort((a, b) => a - b);
  return { create: sortOrdinals(plan.create), delete: sortOrdinals(plan.delete) };
}
