import type { Pod, StatefulSet, Stored } from 'course/kit';
import { needOf, ordinalOf, type Plan, wantedOrdinals } from '#reference/controllers/statefulset';
import { now, revisions } from './objects.ts';

type PodsByOrdinal = ReadonlyMap<number, Stored<Pod>>;

/** Says which rule and function decide the plan for these Pods, and why. `plan` is the learner's. */
export function explainPlan(set: StatefulSet, list: readonly Stored<Pod>[], plan: Plan): string {
  const pods = new Map(list.map((pod) => [ordinalOf(pod), pod]));
  const wanted = wantedOrdinals(set);
  const need = (ordinal: number) => needOf(set, pods.get(ordinal), now);
  const isParallel = set.spec?.podManagementPolicy === 'Parallel';
  const lowest = wanted.find((each) => need(each) !== 'nothing');
  if (!isParallel && lowest !== undefined) {
    const result = need(lowest) === 'wait' ? ', so fillOrdinals must return an empty plan' : '';
    return `Rule 7: The lowest wanted ordinal that needs something is ${lowest}. It needs "${need(lowest)}"${result}.`;
  }
  if (wanted.some((each) => ['create', 'delete'].includes(need(each))))
    return 'Rule 8: In one plan, fillOrdinals must create every missing Pod and delete every finished one.';

  const [fillRule, surplusRule] = isParallel ? [8, 10] : [7, 9];
  const isTerminating = (ordinal: number) => pods.get(ordinal)?.metadata.deletionTimestamp;
  const surplus = [...pods.keys()].filter((each) => !wanted.includes(each));
  const deleted = Array.isArray(plan?.delete) ? plan.delete : [];
  if (surplus.every((each) => isParallel && isTerminating(each) && !deleted.includes(each)))
    return explainUpdate(set, pods, deleted, surplusRule);
  const highest = Math.max(...surplus);
  const action = isParallel
    ? "delete the unwanted Pods that aren't being deleted yet"
    : `${isTerminating(highest) ? 'return an empty plan, to wait for' : 'delete'} web-${highest}, the highest unwanted Pod`;
  // An empty plan may also come from an earlier function that should have returned undefined.
  return deleted.length === 0
    ? `Rules ${surplusRule} and ${fillRule}: Here, removeSurplus must ${action}. It never runs if fillOrdinals returns an empty plan instead of undefined.`
    : `Rule ${surplusRule}: The unwanted ordinals with a Pod are [${surplus.toSorted((a, b) => a - b).join(', ')}], so removeSurplus must ${action}.`;
}

function explainUpdate(
  set: StatefulSet,
  pods: PodsByOrdinal,
  deleted: readonly number[],
  surplusRule: number,
): string {
  const { updateStrategy } = set.spec ?? {};
  if (updateStrategy?.type === 'OnDelete') return 'Rule 11: With OnDelete, no Pod is replaced.';
  const partition = updateStrategy?.rollingUpdate?.partition ?? 0;
  const wanted = wantedOrdinals(set);
  const kept = wanted.slice(0, partition);
  if (deleted.some((each) => kept.includes(each)))
    return `Rule 11: A partition of ${partition} covers the ordinals [${kept.join(', ')}].`;
  for (const ordinal of wanted.slice(partition).reverse()) {
    const pod = pods.get(ordinal)!;
    const reaches = `Going down from the highest ordinal, replaceOld reaches web-${ordinal}`;
    if (pod.metadata.deletionTimestamp) return `Rule 13: ${reaches}, which is being deleted.`;
    if (pod.metadata.labels?.['controller-revision-hash'] === revisions.new) {
      if (needOf(set, pod, now) === 'nothing') continue;
      return `Rule 13: ${reaches}, which is new and not available.`;
    }
    if (deleted.length > 0) return `Rule 12: ${reaches}, the first old Pod.`;
    if (updateStrategy)
      return `Rules 11 and 12: The highest old Pod is web-${ordinal}, which a partition of ${partition} doesn't cover.`;
    if (ordinal !== wanted.at(-1))
      return `Rule 12: The Pods above web-${ordinal} are new and available, so replaceOld must go past them and delete it.`;
    const rules = pods.size > wanted.length ? `${surplusRule} and 12` : `12 and ${surplusRule}`;
    return `Rules ${rules}: The highest old Pod is web-${ordinal}, so replaceOld must delete it. It never runs if removeSurplus returns an empty plan instead of undefined.`;
  }
  return 'Rule 12: Every Pod that may be replaced is new already.';
}
