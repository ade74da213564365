import type { Job } from 'course/kit';
import type { Write } from '#suite';

/** How many syncs a failure tells, counted from the last. */
const most = 6;

/** What came of each sync, in the words of the brief: the objects in the requests would hide what matters. */
export class SyncLog {
  readonly #syncs: string[] = [];

  note(writes: readonly Write[], thrown?: unknown): void {
    const lines = writes.map(({ refused, ...write }) =>
      refused ? `${tellWrite(write)}: rejected with ${refused}` : tellWrite(write),
    );
    if (lines.length === 0) lines.push('writes nothing');
    if (thrown) lines.push(`throws ${thrown}`);
    this.#syncs.push(['sync("default/sum")', ...lines].join('\n  '));
  }

  texts(): string[] {
    const earlier = this.#syncs.length - most;
    const last = this.#syncs.slice(-most);
    return earlier > 0 ? [`... ${earlier} earlier syncs ...`, ...last] : last;
  }
}

/** A write in the words of the brief. */
export function tellWrite({ verb, key, body }: Write): string {
  const name = key.replace(/^.*\//, '');
  if (verb === 'create') return `creates Pod ${name}`;
  if (verb === 'delete') return `deletes Pod ${name}`;
  if (verb === 'patch') return `removes the finalizer of ${name}`;
  const { succeeded = 0, failed = 0, uncountedTerminatedPods: uids } = (body as Job).status ?? {};
  const lists = `[${uids?.succeeded ?? ''}] and [${uids?.failed ?? ''}]`;
  return `writes the status: succeeded ${succeeded}, failed ${failed}, the lists ${lists}`;
}
