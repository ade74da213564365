import type { Pod, StatefulSet, Stored } from 'course/kit';
import { needOf, type Plan, planPods, revisionFor } from '#exercise/controllers/statefulset';
import { attachCalls, callAll } from '#suite';
import { formatPlanCall, formatPod, formatSpec } from '../format-calls.ts';
import { buildPods, now, type PodStates, revisions, web } from '../objects.ts';

/** The spec fields that a test sets. If `replicas` is omitted, the spec doesn't have it either. */
type SpecOverrides = Partial<NonNullable<StatefulSet['spec']>>;

/**
 * Calls the learner's `planPods` for `web` and these Pods. With `late`, the status doesn't show the
 * newest revision yet. With `back` (a rollback), the newest revision is also the current one.
 */
export function callPlanPods(
  { replicas, ...overrides }: SpecOverrides,
  pods: PodStates,
  status?: 'late' | 'back',
): Plan {
  const [set, list] = [web(replicas, overrides), buildPods(pods)];
  if (status === 'late') set.status!.updateRevision = revisions.old;
  if (status === 'back') set.status!.currentRevision = revisions.new;
  let plan: Plan | undefined;
  attachCalls(() => [formatPlanCall(set, list, revisions.new, plan)]);
  plan = planPods(set, list, revisions.new, now);
  return plan;
}

/** Calls the learner's `needOf` for each Pod. `undefined` stands for an ordinal without a Pod. */
export function callNeedOf(
  overrides: SpecOverrides,
  ...pods: readonly (Stored<Pod> | undefined)[]
): unknown[] {
  let needs: unknown[] = [];
  attachCalls(() =>
    pods.map((pod, i) => {
      const description = pod ? formatPod(pod, revisions.new) : 'the ordinal has no Pod';
      return `needOf(web, ${pod ? 'pod' : 'undefined'}, now)${formatResult(needs[i])}\n  ${description}`;
    }),
  );
  const set = web(3, overrides);
  needs = callAll(pods.map((pod) => ({ on: needOf, args: [set, pod, now] })));
  return needs;
}

/** Calls the learner's `revisionFor` for each ordinal, with `web` set to 4 replicas. */
export function callRevisionFor(
  overrides: SpecOverrides,
  ...ordinals: readonly number[]
): unknown[] {
  const set = web(4, overrides);
  let results: unknown[] = [];
  attachCalls(() => [
    ...ordinals.map(
      (each, i) => `revisionFor(web, ${each}, "${revisions.new}")${formatResult(results[i])}`,
    ),
    `web.spec: ${formatSpec(set.spec)}\nweb.status.currentRevision: "${revisions.old}"`,
  ]);
  results = callAll(
    ordinals.map((each) => ({ on: revisionFor, args: [set, each, revisions.new] })),
  );
  return results;
}

function formatResult(value: unknown): string {
  return value === undefined ? '' : ` -> ${JSON.stringify(value)}`;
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
