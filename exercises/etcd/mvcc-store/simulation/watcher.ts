import type { KeyValueEvent, MultiVersionStore } from 'course/kit';
import { askOrRefusal } from './refusal.ts';

/** What a watcher is told of one revision: a sentence without its subject. */
interface Told {
  readonly revision: number;
  readonly what: string;
}

/** A client that follows the store: a cursor over its changes. */
export class Watcher {
  /** True while its connection is lost. */
  away = false;
  /** True while the reader keeps it away: it does not come back by itself. */
  held = false;

  /** `next`: the first revision that it has not seen. */
  constructor(
    readonly id: number,
    public next: number,
  ) {}

  /** Takes what is new and tells it. */
  listen(store: MultiVersionStore): Told[] {
    if (this.away) return [];
    const changes = askOrRefusal(() => store.changes(this.next));
    if (typeof changes === 'string') return [this.startAnew(store, changes)];
    const told = [...revisionsOf(changes)].map(([revision, events]) => ({
      revision,
      what: `receives revision ${revision}: ${events.map(eventText).join(', ')}.`,
    }));
    this.next = Math.max(this.next, store.revision + 1);
    return told;
  }

  private startAnew(store: MultiVersionStore, refusal: string): Told {
    const asked = this.next;
    this.next = store.revision + 1;
    return {
      revision: asked,
      what: `gets an error: "${refusal}". It can't find out what it missed, so it relists all keys at revision ${store.revision} and watches from revision ${this.next} on.`,
    };
  }
}

function revisionsOf(changes: readonly KeyValueEvent[]): Map<number, KeyValueEvent[]> {
  const revisions = new Map<number, KeyValueEvent[]>();
  for (const event of changes) {
    const { modRevision } = event.kv;
    revisions.set(modRevision, [...(revisions.get(modRevision) ?? []), event]);
  }
  return revisions;
}

function eventText({ type, kv }: KeyValueEvent): string {
  return type === 'PUT' ? `${kv.key} is ${kv.value}` : `${kv.key} is deleted`;
}
