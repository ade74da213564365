import type { CallCount, ComponentFailure, WriteRecord } from '../../kubernetes/live/exchange.ts';
import type { Happening } from './cluster-view.ts';

/** As many as a screen can want to scroll back. */
const most = 500;

/** The work of so long a time is one line. */
const workMs = 5000;

/** Writes that are called otherwise on the wire. */
const wireNames: Partial<
  Record<WriteRecord['verb'], readonly [verb: string, subresource: string]>
> = {
  bind: ['create', '/binding'],
  updateStatus: ['update', '/status'],
};

/** What happened last in a cluster: requests, events, and faults of its parts. */
export class Happenings {
  readonly #isOwn: (part: string) => boolean;
  #all: Happening[] = [];

  constructor(isOwn: (part: string) => boolean) {
    this.#isOwn = isOwn;
  }

  get latest(): readonly Happening[] {
    return this.#all;
  }

  noteWrites(writes: readonly WriteRecord[]): void {
    this.#note(
      writes.filter(({ resource }) => resource !== 'events').map((deal) => this.#tell(deal)),
    );
  }

  /** Most parts never ask the apiserver, so only their calls show that they work. */
  noteWork(work: readonly CallCount[]): void {
    for (const { at, exercise, calls } of work) {
      const component = exercise.split('/')[0]!;
      const index = this.#all.findLastIndex(
        (each) => each.kind === 'work' && each.component === component && at - each.at < workMs,
      );
      const open = this.#all[index];
      if (open?.kind === 'work') {
        const sum = (open.calls[exercise] ?? 0) + calls;
        this.#all = this.#all.with(index, { ...open, calls: { ...open.calls, [exercise]: sum } });
      } else this.#note([{ at, kind: 'work', component, calls: { [exercise]: calls } }]);
    }
  }

  noteFault({ at, component }: ComponentFailure, message: string): void {
    this.#note([{ at, kind: 'fault', component, message }]);
  }

  noteEvent(event: Omit<Extract<Happening, { kind: 'event' }>, 'kind'>): void {
    this.#note([{ ...event, kind: 'event' }]);
  }

  #tell({ at, by, byUser, verb, resource, key, part }: WriteRecord): Happening {
    const [name, subresource] = wireNames[verb] ?? [verb, ''];
    return {
      at,
      kind: 'request',
      who: byUser ? personBehind(key) : by,
      status: verb === 'create' ? 201 : 200,
      what: `${name} ${resource}${subresource} ${key.split('/').at(-1)}`,
      ...(part && { part }),
      own: part !== undefined && this.#isOwn(part),
    };
  }

  #note(happenings: readonly Happening[]): void {
    this.#all = [...this.#all, ...happenings].slice(-most);
  }
}

/** A scene asks as the admin, too, but in a namespace of its own. */
function personBehind(key: string): string {
  return /(^|\/)scene-[0-9a-f]{4}(\/|$)/.test(key) ? 'a scene' : 'you';
}
