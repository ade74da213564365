import { formatTime } from 'course/kit';
import type { CrdCondition, StoredCrd } from '../crd.ts';

/** Says whether a condition of a definition is there and true. */
export function isTrue({ status }: Pick<StoredCrd, 'status'>, type: CrdCondition['type']): boolean {
  return status?.conditions?.find((each) => each.type === type)?.status === 'True';
}

/** The conditions with this one, which keeps its time unless its status changes. Upstream: SetCRDCondition of apiextensions-apiserver. */
export function setCondition(
  conditions: readonly CrdCondition[],
  { type, status, reason, message }: Omit<CrdCondition, 'lastTransitionTime'>,
  now: number,
): CrdCondition[] {
  const before = conditions.find((each) => each.type === type);
  const lastTransitionTime =
    before?.status === status ? before.lastTransitionTime : formatTime(now);
  const changed = { type, status, lastTransitionTime, reason, message };
  return before
    ? conditions.map((each) => (each === before ? changed : each))
    : [...conditions, changed];
}
