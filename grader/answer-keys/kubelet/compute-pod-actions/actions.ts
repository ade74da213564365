import type { PodActions } from 'course/kit';

/** The expected result of `computePodActions`. Omitted fields default to false, 0 or empty. */
export type ExpectedActions = Partial<PodActions>;

/**
 * Fills in the defaults and sorts `kill` by id. Omits `kill` if either `actions` or `other` kills
 * the whole Pod.
 */
export function normalizeActions(
  actions: ExpectedActions,
  other: ExpectedActions = actions,
): ExpectedActions {
  const { killPod = false, createSandbox = false, attempt = 0, kill = [], start = [] } = actions;
  const ordered = [...kill].sort((a, b) => (a.id < b.id ? -1 : 1));
  return {
    killPod,
    createSandbox,
    attempt,
    ...(!killPod && !other.killPod && { kill: ordered }),
    start,
  };
}
