import type { PartName } from '#cluster';
import type { ClusterClient } from './cluster-client.ts';
import { type Mismatch, MismatchError } from './mismatch.ts';

/** A test of one behavior that every correct cluster has. */
export interface Check<Client extends ClusterClient> {
  /** A sentence, or the name of a conformance test without its area and tags. */
  readonly name: string;
  /**
   * The exercise most likely at fault if the check fails. Omitted if no exercise implements what
   * the check needs.
   */
  readonly suspect?: PartName;
  /** Exercises the cluster as a client would. Throws MismatchError on failure. */
  readonly run: (cluster: Client) => Promise<void>;
}

/** Runs a check. Returns the mismatch that it found, or undefined if it passes. */
export async function runCheck<Client extends ClusterClient>(
  { run }: Check<Client>,
  cluster: Client,
): Promise<Mismatch | undefined> {
  try {
    await cluster.runWithHooks(() => run(cluster));
    return undefined;
  } catch (error) {
    if (error instanceof MismatchError) return error.mismatch;
    // Any other error comes from a malformed response, such as an object without a status.
    return cluster.fail('a valid response', String(error)).mismatch;
  }
}
