import type { PartName } from '#cluster';
import type { ClusterClient } from './cluster-client.ts';
import { type Seen, Surprise } from './surprise.ts';

/** Something that every correct cluster does. */
export interface Check<Client extends ClusterClient> {
  /** A sentence, or the name of an official test without its area and its tags. */
  readonly name: string;
  /** The exercise that is to blame most of the time; absent where no exercise builds what the check needs. */
  readonly suspect?: PartName;
  /** Uses the cluster as a client does. Throws Surprise. */
  readonly look: (cluster: Client) => Promise<void>;
}

/** What a check has seen that no correct cluster shows; undefined when it passes. */
export async function runCheck<Client extends ClusterClient>(
  { look }: Check<Client>,
  cluster: Client,
): Promise<Seen | undefined> {
  try {
    await cluster.around(() => look(cluster));
    return undefined;
  } catch (error) {
    if (error instanceof Surprise) return error.seen;
    // An answer that nobody can read, such as an object without its status.
    return cluster.fail('a valid response', String(error)).seen;
  }
}
