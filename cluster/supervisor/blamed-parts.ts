import type { ComponentParts } from '../kubernetes/live/live-cluster.ts';

/** The pseudo-component whose turn it is while all clients' watches are read. */
export const watchesTurn = 'open watches';

/**
 * The pseudo-component whose turn it is while the apiserver only identifies new requests. A crash
 * here blames no file: the requests are then sent one at a time.
 */
export const newRequestsTurn = 'new requests';

/**
 * The pseudo-component whose turn it is while requests and lease renewals are queued and seats are
 * assigned.
 */
export const flowControlTurn = 'flow control';

/** The parts that can crash the core while watches are read, most likely first. */
const watchParts = ['etcd/watch', 'apiserver/registry'];

/**
 * Returns the exercises to blame if the core crashed during this component's turn or query. Such a
 * part would stop the whole cluster, so the reference solution replaces it until the learner saves
 * a new version.
 */
export function findBlamedParts(
  name: string | undefined,
  components: readonly ComponentParts[],
  learnerIds: readonly string[],
): readonly string[] {
  if (name === flowControlTurn) return ['apiserver/flow-control'];
  if (name === watchesTurn) return watchParts.filter((id) => learnerIds.includes(id)).slice(0, 1);
  return components.find((each) => each.name === name)?.parts ?? [];
}
