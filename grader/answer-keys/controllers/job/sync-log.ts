import type { Job } from 'course/kit';
import type { Write } from '#suite';

/** The number of most recent syncs that a failure shows. */
const maxShownSyncs = 6;

/**
 * Logs each sync's writes in the brief's wording. Printing the request bodies would bury the
 * relevant details.
 */
export class SyncLog {
  readonly #syncs: string[] = [];

  record(writes: readonly Write[], thrown?: unknown): void {
    const lines = writes.map(({ refused, ...write }) =>
      refused ? `${describeWrite(write)}: rejected with ${refused}` : describeWrite(write),
    );
    if (lines.length === 0) lines.push('writes nothing');
    if (thrown) lines.push(`throws ${thrown}`);
    this.#syncs.push(['sync("default/sum")', ...lines].join('\n  '));
  }

  entries(): string[] {
    const earlier = this.#syncs.length - maxShownSyncs;
    const last = this.#syncs.slice(-maxShownSyncs);
    return earlier > 0 ? [`... ${earlier} earlier syncs ...`, ...last] : last;
  }
}

/** Describes a write in the brief's wording. */
export function describeWrite({ verb, key, body }: Write): string {
  const name = key.replace(/^.*\//, '');
  if (verb === 'create') return `creates Pod ${name}`;
  if (verb === 'delete') return `deletes Pod ${name}`;
  if (verb === 'patch') return `removes the finalizer of ${name}`;
  const { succeeded = 0, failed = 0, uncountedTerminatedPods: uids } = (body as Job).status ?? {};
  const lists = `succeeded [${uids?.succeeded ?? ''}], failed [${uids?.failed ?? ''}]`;
  return `writes the status: succeeded ${succeeded}, failed ${failed}; uids ${lists}`;
}
