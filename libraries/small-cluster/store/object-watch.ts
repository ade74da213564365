import type { Watch, WatchEvent } from 'course/kit';
import { type AnyObject, type ObjectLog, toWatchEvent } from './object-log.ts';

/** Selects what a watch reports. */
export interface ObjectWatchOptions {
  readonly resource: string;
  readonly matches: (object: AnyObject) => boolean;
  /** As in ResourceWatchOptions. */
  readonly resourceVersion: string;
}

/** A watch implemented as a cursor into the change log. Draining it advances the cursor. */
export class ObjectWatch implements Watch {
  readonly #log: ObjectLog;
  readonly #resource: string;
  readonly #matches: (object: AnyObject) => boolean;
  #cursor: number;
  #initialEvents: WatchEvent[] = [];
  #stopped = false;

  constructor(log: ObjectLog, { resource, matches, resourceVersion }: ObjectWatchOptions) {
    this.#log = log;
    this.#resource = resource;
    this.#matches = matches;
    const fromNow = resourceVersion === '' || resourceVersion === '0';
    this.#cursor = fromNow
      ? log.changes(resource).length
      : this.#indexAfter(Number(resourceVersion));
    if (fromNow)
      this.#initialEvents = log
        .list(resource, matches)
        .map((object) => ({ type: 'ADDED', object }));
  }

  drain(): WatchEvent[] {
    if (this.#stopped) return [];
    const changes = this.#log.changes(this.#resource).slice(this.#cursor);
    this.#cursor += changes.length;
    const initialEvents = this.#initialEvents;
    this.#initialEvents = [];
    return [
      ...initialEvents,
      ...changes.map((each) => toWatchEvent(each, this.#matches)).filter(isEvent),
    ];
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
