import type { GoalCluster } from '../goal-cluster.ts';
import { makeAbortable } from '../stages/abortable.ts';

/** One link in the chain of causes that an outage's debrief shows. */
export interface Cause {
  /** One sentence that says which component did what. Mark it with `msg`. */
  readonly summary: string;
  /** The exercise whose code does this. If the learner's file ran, the debrief credits it. */
  readonly exercise?: string;
  /**
   * Returns what the cluster reported about it, such as an event or a metric, or undefined if there
   * is nothing yet. It's called after the setup and after each trial, until it finds something.
   */
  readonly findEvidence: (cluster: GoalCluster) => Promise<string | undefined>;
}

const timeoutMs = 10_000;

/**
 * Saves the evidence for each cause that has none yet. A cluster that fails or is too slow only
 * leaves a gap, which a later call can fill.
 */
export async function collectEvidence(
  cluster: GoalCluster,
  causes: readonly Cause[] = [],
): Promise<void> {
  if (causes.length === 0) return;
  const store = cluster.connection.stageStore;
  const known = store?.read('evidence') ?? [];
  const bounded = makeAbortable(cluster, AbortSignal.timeout(timeoutMs));
  const evidence = await Promise.all(
    causes.map(
      async ({ findEvidence }, index) =>
        known[index] ?? (await findEvidence(bounded).catch(() => undefined)) ?? null,
    ),
  );
  store?.write('evidence', evidence);
}

/**
 * Creates a `findEvidence` that quotes the first event with this reason in the goal's namespace.
 * The pattern is matched against the quoted line, such as `Killing pod/web-0: Stopping container`.
 */
export function findEvent(reason: string, pattern = /./): Cause['findEvidence'] {
  return async (cluster) =>
    (await cluster.list('events'))
      .filter((event) => event.reason === reason)
      .toSorted((a, b) =>
        String(a.metadata.creationTimestamp).localeCompare(String(b.metadata.creationTimestamp)),
      )
      .map(
        ({ involvedObject: { kind = '', name }, message }) =>
          `${reason} ${kind.toLowerCase()}/${name}: ${message}`,
      )
      .find((line) => pattern.test(line));
}
