import type { Watch, WatchEvent } from 'course/kit';
import { type AnyObject, type ObjectLog, toWatchEvent } from './object-log.ts';

/** What a watch is about. */
export interface ObjectWatchOptions {
  readonly resource: string;
  readonly matches: (object: AnyObject) => boolean;
  /** As in ResourceWatchOptions. */
  readonly resourceVersion: string;
}

/** A watch: a place in the log of changes that moves on when it is drained. */
export class ObjectWatch implements Watch {
  readonly #log: ObjectLog;
  readonly #resource: string;
  readonly #matches: (object: AnyObject) => boolean;
  #next: number;
  #first: WatchEvent[] = [];
  #stopped = false;

  constructor(log: ObjectLog, { resource, matches, resourceVersion }: ObjectWatchOptions) {
    this.#log = log;
    this.#resource = resource;
    this.#matches = matches;
    const fromNow = resourceVersion === '' || resourceVersion === '0';
    this.#next = fromNow ? log.changes(resource).length : this.#indexAfter(Number(resourceVersion));
    if (fromNow)
      this.#first = log.list(resource, matches).map((object) => ({ type: 'ADDED', object }));
  }

  drain(): WatchEvent[] {
    if (this.#stopped) return [];
    const changes = this.#log.changes(this.#resource).slice(this.#next);
    this.#next += changes.length;
    const first = this.#first;
    this.#first = [];
    return [...first, ...changes.map((each) => toWatchEvent(each, this.#matches)).filter(isEvent)];
  }

  ended(): boolean {
    return this.#stopped;
  }

  stop(): void {
    this.#stopped = true;
  }

  #indexAfter(revision: number): number {
    const changes = this.#log.changes(this.#resource);
    const index = changes.findIndex(
      ({ object }) => Number(object.metadata.resourceVersion) > revision,
    );
    return index < 0 ? changes.length : index;
  }
}

function isEvent(event: WatchEvent | undefined): event is WatchEvent {
  return event !== undefined;
}
