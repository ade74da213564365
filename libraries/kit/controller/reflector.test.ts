import { describe, expect, it } from 'vitest';
import { ApiError } from '../api-error.ts';
import { manualClock } from '../clock.ts';
import type { KubernetesObject, Stored } from '../kubernetes.ts';
import type { ListWatcher, Watch, WatchEvent } from '../list-watch.ts';
import { Reflector, type ReflectorStore } from './reflector.ts';

const apiError = (code: number) => new ApiError({ code, reason: 'InternalError' });
const createObject = (name: string, revision: number) =>
  ({ metadata: { name, resourceVersion: String(revision) } }) as Stored<KubernetesObject>;
const bookmark = (revision: number): WatchEvent => ({
  type: 'BOOKMARK',
  object: { metadata: { resourceVersion: String(revision) } },
});
const modified = (name: string, revision: number): WatchEvent => ({
  type: 'MODIFIED',
  object: createObject(name, revision),
});

/**
 * A server whose responses the test controls. `log` records the calls to it and to the store, in
 * order.
 */
class FakeServer implements ListWatcher {
  readonly log: string[] = [];
  readonly errors: ApiError[] = [];
  objects = [createObject('a', 1)];
  revision = 1;
  events: WatchEvent[] = [];
  isOpen = true;

  list({ resourceVersion = '' } = {}) {
    this.log.push(`list ${resourceVersion || "''"}`);
    this.#throwNextError();
    return { metadata: { resourceVersion: String(this.revision) }, items: this.objects };
  }

  watch({ resourceVersion = '', allowWatchBookmarks = false }): Watch {
    this.log.push(`watch ${resourceVersion}${allowWatchBookmarks ? '' : ' without bookmarks'}`);
    this.#throwNextError();
    this.isOpen = true;
    return { drain: () => this.events.splice(0), ended: () => !this.isOpen, stop() {} };
  }

  /** Queues these events and closes the watch. */
  closeWatch(...events: WatchEvent[]): void {
    this.events.push(...events);
    this.isOpen = false;
  }

  #throwNextError(): void {
    const error = this.errors.shift();
    if (error) throw error;
  }
}

function createReflector(resyncMs?: number) {
  const server = new FakeServer();
  const clock = manualClock(0);
  const { log } = server;
  const record = (label: string) => (objects: readonly KubernetesObject[]) =>
    void log.push([label, ...objects.map(({ metadata }) => metadata?.name)].join(' '));
  const options = { clock, ...(resyncMs !== undefined && { resyncMs }) };
  const store: ReflectorStore = {
    fill: record('fill'),
    replace: record('replace'),
    apply: ({ type, object }) => record(type)([object]),
    list: () => server.objects,
  };
  const reflector = new Reflector(server, options, store);
  /** Polls `times` times and returns the new log entries, including errors. */
  const poll = (times = 1) => {
    for (let i = 0; i < times; i++) {
      try {
        reflector.poll();
      } catch (error) {
        log.push(`threw ${(error as ApiError).code}`);
      }
    }
    return log.splice(0);
  };
  return { server, clock, store, reflector, poll };
}

it('the first poll lists at any revision and starts a watch, and later polls only drain it', () => {
  const { server, reflector, poll } = createReflector();
  expect(reflector.hasSynced()).toBe(false);
  expect(poll()).toEqual(['list 0', 'fill a', 'watch 1']);
  expect(reflector.hasSynced()).toBe(true);
  server.events.push(modified('a', 2), bookmark(3));
  expect(poll(2)).toEqual(['MODIFIED a']);
});

describe('a watch', () => {
  it('is reopened at the last seen revision after it ends or reports an error other than 410', () => {
    const { server, poll } = createReflector();
    poll();
    server.closeWatch(modified('a', 2));
    expect(poll(2)).toEqual(['MODIFIED a', 'watch 2']);
    server.closeWatch(bookmark(7), { type: 'ERROR', object: apiError(500).status });
    expect(poll(2)).toEqual(['watch 7']);
  });

  it("is reopened at an event's revision even if the store modifies the object", () => {
    const { server, store, poll } = createReflector();
    store.apply = ({ object }) => void Reflect.deleteProperty(object.metadata, 'resourceVersion');
    poll();
    server.closeWatch(modified('a', 2));
    expect(poll(2)).toEqual(['watch 2']);
  });

  it('is retried without a relist after the request fails', () => {
    const { server, reflector, poll } = createReflector();
    server.errors.push(apiError(500));
    expect(poll(2)).toEqual(['list 0', 'threw 500', 'list 0', 'fill a', 'watch 1']);
    server.closeWatch();
    poll();
    server.errors.push(apiError(429), apiError(429));
    expect(poll(3)).toEqual(['watch 1', 'threw 429', 'watch 1', 'threw 429', 'watch 1']);
    expect(reflector.hasSynced()).toBe(true);
  });
});

describe('after a 410', () => {
  const expired: WatchEvent = { type: 'ERROR', object: apiError(410).status };

  it('the next poll relists at a revision no older than the last one seen', () => {
    const { server, reflector, poll } = createReflector();
    poll();
    server.closeWatch(modified('a', 5), expired);
    expect(poll()).toEqual(['MODIFIED a']);
    expect(reflector.hasSynced()).toBe(true);
    server.revision = 9;
    expect(poll()).toEqual(['list 5', 'replace a', 'watch 9']);
  });

  it('a list that also fails with 410 makes it request the latest state until a list succeeds', () => {
    const { server, poll } = createReflector();
    poll();
    server.closeWatch(expired);
    poll();
    server.errors.push(apiError(500), apiError(410), apiError(500));
    expect(poll(4)).toEqual([
      'list 1',
      'threw 500',
      'list 1',
      'threw 410',
      "list ''",
      'threw 500',
      "list ''",
      'replace a',
      'watch 1',
    ]);
    server.closeWatch(expired);
    expect(poll(2)).toEqual(['list 1', 'replace a', 'watch 1']);
  });
});

describe('a resync', () => {
  it('redelivers each cached object once, however overdue, without calling the server', () => {
    const { server, clock, poll } = createReflector(1000);
    poll();
    clock.advance(999);
    expect(poll()).toEqual([]);
    clock.advance(2501);
    server.events.push(modified('b', 2));
    expect(poll(2), 'After the events of the same poll').toEqual(['MODIFIED b', 'MODIFIED a']);
    clock.advance(999);
    expect(poll()).toEqual([]);
    clock.advance(1);
    expect(poll()).toEqual(['MODIFIED a']);
  });

  it('restarts its interval after a relist', () => {
    const { server, clock, poll } = createReflector(1000);
    poll();
    clock.advance(900);
    server.closeWatch({ type: 'ERROR', object: apiError(410).status });
    poll(2);
    clock.advance(999);
    expect(poll()).toEqual([]);
    clock.advance(1);
    expect(poll()).toEqual(['MODIFIED a']);
  });

  it.each([undefined, 0])('never happens with resyncMs %s', (resyncMs) => {
    const { clock, poll } = createReflector(resyncMs);
    poll();
    clock.advance(1e9);
    expect(poll()).toEqual([]);
  });
});
