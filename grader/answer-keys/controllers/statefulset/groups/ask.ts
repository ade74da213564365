import type { Pod, StatefulSet, Stored } from 'course/kit';
import { needOf, type Plan, planPods, revisionFor } from '#exercise/controllers/statefulset';
import { attachCalls, callAll } from '#suite';
import { listPods, now, type Pods, revisions, web } from '../objects.ts';
import { tellPlan, tellPod, tellSpec } from '../tell-calls.ts';

/** What a test says of the StatefulSet. Without `replicas`, it has none in its spec. */
type Wish = Partial<NonNullable<StatefulSet['spec']>>;

/** What the learner's functions plan for `web` and these Pods. `late`: the status does not know the newest revision. `back`: the newest revision is also the current one. */
export function askPlan({ replicas, ...more }: Wish, pods: Pods, status?: 'late' | 'back'): Plan {
  const [set, list] = [web(replicas, more), listPods(pods)];
  if (status === 'late') set.status!.updateRevision = revisions.old;
  if (status === 'back') set.status!.currentRevision = revisions.new;
  let plan: Plan | undefined;
  attachCalls(() => [tellPlan(set, list, revisions.new, plan)]);
  plan = planPods(set, list, revisions.new, now);
  return plan;
}

/** What an ordinal of `web` needs that has this Pod, for each of them. */
export function askNeeds(more: Wish, ...pods: readonly (Stored<Pod> | undefined)[]): unknown[] {
  let needs: unknown[] = [];
  attachCalls(() =>
    pods.map((pod, i) => {
      const told = pod ? tellPod(pod, revisions.new) : 'the ordinal has no Pod';
      return `needOf(web, ${pod ? 'pod' : 'undefined'}, now)${answer(needs[i])}\n  ${told}`;
    }),
  );
  const set = web(3, more);
  needs = callAll(pods.map((pod) => ({ on: needOf, args: [set, pod, now] })));
  return needs;
}

/** Which revision new Pods with these ordinals are made from, if `web` wants 4 Pods. */
export function askRevisions(more: Wish, ...ordinals: readonly number[]): unknown[] {
  const set = web(4, more);
  let found: unknown[] = [];
  attachCalls(() => [
    ...ordinals.map(
      (each, i) => `revisionFor(web, ${each}, "${revisions.new}")${answer(found[i])}`,
    ),
    `web.spec: ${tellSpec(set.spec)}\nweb.status.currentRevision: "${revisions.old}"`,
  ]);
  found = callAll(ordinals.map((each) => ({ on: revisionFor, args: [set, each, revisions.new] })));
  return found;
}

function answer(value: unknown): string {
  return value === undefined ? '' : ` -> ${JSON.stringify(value)}`;
}

/** A plan that creates these ordinals. */
export const create = (...ordinals: number[]): Plan => ({ create: ordinals, delete: [] });

/** A plan that deletes the Pods of these ordinals. */
export const remove = (...ordinals: number[]): Plan => ({ create: [], delete: ordinals });

/** The controller does nothing now. */
export const wait: Plan = { create: [], delete: [] };

/** The same plan with its ordinals in order, for plans in which the order does not matter. */
export function sorted(plan: Plan): Plan {
  const inOrder = (ordinals: readonly number[] = []) => [...ordinals].sort((a, b) => a - b);
  return { create: inOrder(plan.create), delete: inOrder(plan.delete) };
}
