import {
  type KubernetesList,
  manualClock,
  type Pod,
  type Stored,
  type Watch,
  type WatchEvent,
} from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createApiError, createPod, describePods } from './fake-server.ts';
import { recordCalls } from './record-calls.ts';
import {
  backoffMs,
  ControllerExpectations,
  enqueueKeys,
  RateLimitingQueue,
  SharedInformer,
} from './reference.ts';
import {
  backoffCases,
  informerCases,
  type Origin,
  type QueueStep,
  queueCases,
  type ServerResponse,
} from './upstream-cases.ts';

describe('the reference solution passes the upstream client-go tests', () => {
  for (const { origin, responses, requests, cache, handlerCalls, synced } of informerCases)
    it(formatTitle(origin), () => {
      const result = runInformer(responses);
      if (requests) expect(result.requests).toEqual(requests);
      if (cache) expect(result.cache).toEqual(cache);
      if (handlerCalls) expect(result.handlerCalls).toEqual(handlerCalls);
      if (synced !== undefined) expect(result.synced).toBe(synced);
    });

  for (const { origin, steps } of queueCases)
    it(formatTitle(origin), () => {
      const clock = manualClock(0);
      const queue = new RateLimitingQueue(clock);
      for (const step of steps)
        if (typeof step === 'number') clock.advance(step);
        else expectStep(queue, step);
    });

  for (const { origin, delaysMs } of backoffCases)
    it(formatTitle(origin), () => {
      for (const [requeues, ms] of Object.entries(delaysMs))
        expect(backoffMs(Number(requeues))).toBe(ms);
    });

  it("controller_test.go TestDeletionHandlingObjectToName: enqueues a Tombstone under its object's key", () => {
    const queue = new RateLimitingQueue(manualClock(0));
    const key = 'testnamespace/testname';
    enqueueKeys(queue).onDelete?.({ key, lastKnown: createPod(key, 1) });
    expect(queue.get()).toBe(key);
  });

  it('delta_fifo_test.go TestDeltaFIFO_Resync, _ResyncNonExisting: resyncs only objects that still exist', () => {
    const clock = manualClock(0);
    const handlerCalls: string[] = [];
    const { listWatcher } = createScriptedServer([
      { list: ['7', 'foo@5', 'bar@6'] },
      { watch: ['-bar@10'] },
    ]);
    const informer = new SharedInformer<Pod>(listWatcher, { clock, resyncMs: 1 });
    informer.poll();
    informer.addEventHandler(recordCalls(handlerCalls));
    handlerCalls.length = 0;
    clock.advance(1);
    informer.poll();
    expect(handlerCalls).toEqual(['onUpdate(foo version 5, foo version 5)']);
  });
});

describe('the reference solution passes the Kubernetes tests in pkg/controller/controller_utils_test.go', () => {
  it('TestControllerExpectations: is satisfied if more creations are observed than expected', () => {
    const expectations = new ControllerExpectations(manualClock(0));
    expectations.expectCreations('rc', 10);
    for (let i = 0; i < 9; i++) expectations.creationObserved('rc');
    expect(expectations.satisfied('rc')).toBe(false);
    for (let i = 0; i < 2; i++) expectations.creationObserved('rc');
    expect(expectations.satisfied('rc')).toBe(true);
  });

  it('TestControllerExpectations: resets the count for new expectations, which expire after 5 minutes', () => {
    const clock = manualClock(0);
    const expectations = new ControllerExpectations(clock);
    expectations.expectCreations('rc', 10);
    for (let i = 0; i < 11; i++) expectations.creationObserved('rc');
    expectations.expectCreations('rc', 1);
    expect(expectations.satisfied('rc')).toBe(false);
    clock.advance(5 * 60 * 1000 + 1);
    expect(expectations.satisfied('rc')).toBe(true);
  });

  it('TestUIDExpectations: each controller waits for its own five Pods', () => {
    const expectations = new ControllerExpectations(manualClock(0));
    const controllers = ['rc-2', 'rc-0', 'rc-3', 'rc-1'];
    const podsOf = (key: string) => [0, 1, 2, 3, 4].map((i) => `default/pod${i}-${key}`);
    for (const key of controllers) expectations.expectDeletions(key, podsOf(key));
    for (const key of controllers) {
      expect(expectations.satisfied(key)).toBe(false);
      for (const each of podsOf(key)) expectations.deletionObserved(key, each);
      expect(expectations.satisfied(key)).toBe(true);
      expectations.forget(key);
    }
  });
});

/** Runs an informer against the scripted responses, polling until they're used up. */
function runInformer(responses: readonly ServerResponse[]) {
  const { listWatcher, requests, remainingCount } = createScriptedServer(responses);
  const informer = new SharedInformer<Pod>(listWatcher, { clock: manualClock(0) });
  const handlerCalls: string[] = [];
  informer.addEventHandler(recordCalls(handlerCalls));
  do tryToPoll(informer);
  while (remainingCount() > 0);
  const synced = informer.hasSynced();
  const afterInitialList = handlerCalls.filter((line) => !line.endsWith(', true)')).sort();
  const cache = describePods(informer.list()).map((pod) => pod.replace(' version ', '@'));
  return { requests, handlerCalls: afterInitialList, synced, cache };
}

function tryToPoll(informer: SharedInformer<Pod>): void {
  try {
    informer.poll();
  } catch (error) {
    expect((error as Error).name).toBe('ApiError');
  }
}

function createScriptedServer(responses: readonly ServerResponse[]) {
  const remaining = [...responses];
  const requests: string[] = [];
  const list = ({ resourceVersion = '' }): KubernetesList<Stored<Pod>> => {
    requests.push(`list ${resourceVersion || "''"}`);
    const response = remaining.shift();
    if (!response || !('list' in response)) throw new Error('a list was not expected here');
    if (typeof response.list === 'number') throw createApiError(response.list);
    const [revision, ...objects] = response.list;
    return { metadata: { resourceVersion: revision }, items: objects.map(parseObject) };
  };
  const watch = ({ resourceVersion = '' }): Watch<Pod> => {
    requests.push(`watch ${resourceVersion}`);
    const response = remaining.shift();
    if (!response || !('watch' in response)) throw new Error('a watch was not expected here');
    if (typeof response.watch === 'number') throw createApiError(response.watch);
    return createWatch(response.watch);
  };
  return { listWatcher: { list, watch }, requests, remainingCount: () => remaining.length };
}

function createWatch(script: readonly (string | number)[]): Watch<Pod> {
  const last = script.at(-1);
  const ends = last === 'closed' || typeof last === 'number';
  let events = script.filter((each) => each !== 'closed').map(parseEvent);
  return {
    drain: () => events.splice(0),
    ended: () => ends && events.length === 0,
    stop: () => {
      events = [];
    },
  };
}

const eventTypes = { '+': 'ADDED', '~': 'MODIFIED', '-': 'DELETED' } as const;

function parseEvent(text: string | number): WatchEvent<Pod> {
  if (typeof text === 'number') return { type: 'ERROR', object: createApiError(text).status };
  if (text.startsWith('='))
    return { type: 'BOOKMARK', object: { metadata: { resourceVersion: text.slice(1) } } };
  return {
    type: eventTypes[text[0] as keyof typeof eventTypes],
    object: parseObject(text.slice(1)),
  };
}

function parseObject(text: string): Stored<Pod> {
  const [name = '', revision] = text.split('@');
  return createPod(name, Number(revision));
}

function expectStep(queue: RateLimitingQueue, step: Exclude<QueueStep, number>): void {
  if (step[0] === 'get') expect(queue.get()).toBe(step[1]);
  else if (step[0] === 'length') expect(queue.length()).toBe(step[1]);
  else if (step[0] === 'numRequeues') expect(queue.numRequeues(step[2] ?? '')).toBe(step[1]);
  else if (step[0] === 'addAfter') queue.addAfter(step[1], step[2]);
  else queue[step[0]](String(step[1]));
}

function formatTitle([file, test, description]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
