/**
 * The upstream test that a case was ported from, and our own description of the case. All but the
 * last are from client-go v0.32.
 */
export type Origin = readonly [file: string, test: string, about: string];

const reflectorTest = (test: string, description: string): Origin => [
  ...(['tools/cache/reflector_test.go', test, description] as const),
];
const fifoTest = (test: string, description: string): Origin => [
  ...(['tools/cache/delta_fifo_test.go', test, description] as const),
];
const queueTest = (test: string, description: string): Origin => [
  ...(['util/workqueue/queue_test.go', test, description] as const),
];
const delayTest = (test: string, description: string): Origin => [
  ...(['util/workqueue/delaying_queue_test.go', test, description] as const),
];
const limitTest = (test: string, description: string): Origin => [
  ...(['util/workqueue/default_rate_limiters_test.go', test, description] as const),
];

/**
 * The server's response to one request: `list: [revision, ...objects]` or
 * `watch: [...events, ending]`.
 * - An object is `name@revision`.
 * - An event is `+name@revision` (added), `~name@revision` (modified), `-name@revision` (deleted)
 *   or `=revision` (bookmark).
 * - A number is an error code, either as the whole response or as the last event.
 * - `closed` means that the server ends the watch.
 */
export type ServerResponse =
  | { readonly list: readonly [revision: string, ...objects: string[]] | number }
  | { readonly watch: readonly (string | number)[] | number };

/**
 * The requests and handler calls to expect for a sequence of responses. Where upstream starts a new
 * reflector on the same store, we end the previous watch with 410. Where upstream retries
 * immediately, we retry on the next poll.
 */
export interface InformerCase {
  readonly origin: Origin;
  readonly responses: readonly ServerResponse[];
  readonly requests?: readonly string[];
  /** The final contents of the cache, sorted. */
  readonly cache?: readonly string[];
  /** The handler calls after the initial list, sorted. */
  readonly handlerCalls?: readonly string[];
  readonly synced?: boolean;
}

const eightPods = [0, 1, 2, 3, 4, 5, 6, 7].map((i) => `pod-${i}@${i}`);
const fourPods = eightPods.slice(0, 4);
const initialList = { list: ['7', 'foo@5', 'bar@6', 'baz@7'] } as const;
const expired = 410;

export const informerCases: readonly InformerCase[] = [
  {
    origin: reflectorTest(
      'TestReflectorListAndWatch',
      'a closed watch resumes from its last event',
    ),
    responses: [
      { list: ['1'] },
      { watch: ['+foo@2', '+bar@3', 'closed'] },
      { watch: ['+baz@4', '+qux@5', '+zoo@6'] },
    ],
    requests: ['list 0', 'watch 1', 'watch 3'],
    cache: ['bar@3', 'baz@4', 'foo@2', 'qux@5', 'zoo@6'],
  },
  {
    origin: reflectorTest(
      'TestReflectorListAndWatchWithErrors',
      'first two rows: events, a new list, events',
    ),
    responses: [
      { list: ['1'] },
      { watch: ['+foo@2', '+bar@3', expired] },
      { list: ['3', 'foo@2', 'bar@3'] },
      { watch: ['-foo@4', '+qux@5'] },
    ],
    requests: ['list 0', 'watch 1', 'list 3', 'watch 3'],
    cache: ['bar@3', 'qux@5'],
  },
  {
    origin: reflectorTest(
      'TestReflectorListAndWatchWithErrors',
      'a failed list leaves the store unchanged',
    ),
    responses: [{ list: ['5', 'bar@3', 'qux@5'] }, { watch: [expired] }, { list: 500 }],
    requests: ['list 0', 'watch 5', 'list 5'],
    cache: ['bar@3', 'qux@5'],
  },
  {
    origin: reflectorTest(
      'TestReflectorListAndWatchWithErrors',
      'a failed watch leaves the store unchanged',
    ),
    responses: [{ list: ['5', 'bar@3', 'qux@5'] }, { watch: 500 }, { watch: ['+baz@6'] }],
    cache: ['bar@3', 'baz@6', 'qux@5'],
  },
  {
    origin: reflectorTest(
      'TestReflectorWatchHandler',
      'events change the store; the last one sets the revision',
    ),
    responses: [
      { list: ['9', 'foo@1', 'bar@1'] },
      { watch: ['-foo@10', '~bar@55', '+baz@32', 'closed'] },
      { watch: [] },
    ],
    requests: ['list 0', 'watch 9', 'watch 32'],
    cache: ['bar@55', 'baz@32'],
  },
  ...(['10', '20', '30', '40'] as const).map((revision, i) => ({
    origin: reflectorTest('TestReflectorResourceVersionUpdate', `revision after ${i + 1} events`),
    responses: [
      { list: ['10'] as const },
      {
        watch: [...['+x@10', '~x@20', '=30', '-x@40'].slice(0, i + 1), 'closed'],
      },
      { watch: [] },
    ],
    requests: ['list 0', 'watch 10', `watch ${revision}`],
  })),
  {
    origin: reflectorTest(
      'TestReflectorResyncWithResourceVersion',
      "the second list requests the first one's revision",
    ),
    responses: [
      { list: ['10', ...fourPods] },
      { watch: [expired] },
      { list: ['11', ...eightPods] },
      { watch: [] },
    ],
    requests: ['list 0', 'watch 10', 'list 10', 'watch 11'],
    cache: eightPods,
  },
  {
    origin: reflectorTest(
      'TestReflectorExpiredExactResourceVersion',
      'an expired list is retried at the latest revision',
    ),
    responses: [
      { list: ['10', ...fourPods] },
      { watch: [expired] },
      { list: 410 },
      { list: ['11', ...eightPods] },
      { watch: [] },
    ],
    requests: ['list 0', 'watch 10', 'list 10', "list ''", 'watch 11'],
    cache: eightPods,
  },
  {
    origin: reflectorTest('TestNoRelistOnTooManyRequests', 'four rejected watches cause no relist'),
    responses: [
      { list: ['1'] },
      { watch: 429 },
      { watch: 429 },
      { watch: 429 },
      { watch: 429 },
      { watch: [] },
    ],
    requests: ['list 0', 'watch 1', 'watch 1', 'watch 1', 'watch 1', 'watch 1'],
  },
  {
    origin: reflectorTest('TestBackoffOnTooManyRequests', '429 as a response and as an event'),
    responses: [{ list: ['1'] }, { watch: 429 }, { watch: [429] }, { watch: [] }],
    requests: ['list 0', 'watch 1', 'watch 1', 'watch 1'],
  },
  {
    origin: reflectorTest('TestRetryInternalError', 'watch errors with retries enabled'),
    responses: [{ list: ['1'] }, { watch: [500] }, { watch: [500] }, { watch: [] }],
    requests: ['list 0', 'watch 1', 'watch 1', 'watch 1'],
  },
  {
    origin: [
      ...(['tools/cache/shared_informer_test.go', 'TestSharedInformerWatchDisruption'] as const),
      'a resyncing listener receives changes that only the new list shows',
    ],
    responses: [
      { list: ['2', 'pod1@1', 'pod2@2'] },
      { watch: [expired] },
      { list: ['4', 'pod1@1', 'pod2@4', 'pod3@3'] },
      { watch: [] },
    ],
    handlerCalls: [
      'onAdd(pod3 version 3, false)',
      'onUpdate(pod1 version 1, pod1 version 1)',
      'onUpdate(pod2 version 2, pod2 version 4)',
    ],
  },
  {
    origin: fifoTest('TestDeltaFIFO_ReplaceMakesDeletions', 'one observed and one missed deletion'),
    responses: [
      initialList,
      { watch: ['-baz@10', expired] },
      { list: ['11', 'foo@5'] },
      { watch: [] },
    ],
    handlerCalls: [
      'onDelete(baz version 10)',
      'onDelete({ key: bar, lastKnown: bar version 6 })',
      'onUpdate(foo version 5, foo version 5)',
    ],
  },
  {
    origin: fifoTest(
      'TestDeltaFIFO_ReplaceMakesDeletions',
      'a known object is added again, then disappears',
    ),
    responses: [
      initialList,
      { watch: ['+baz@10', expired] },
      { list: ['11', 'foo@5'] },
      { watch: [] },
    ],
    handlerCalls: [
      ...[
        'onDelete({ key: bar, lastKnown: bar version 6 })',
        'onDelete({ key: baz, lastKnown: baz version 10 })',
      ],
      ...['onUpdate(baz version 7, baz version 10)', 'onUpdate(foo version 5, foo version 5)'],
    ],
  },
  {
    origin: fifoTest(
      'TestDeltaFIFO_ReplaceMakesDeletions',
      'deleted, recreated, then deleted without an event',
    ),
    responses: [
      initialList,
      { watch: ['-bar@6', '+bar@100', expired] },
      { list: ['101', 'foo@5'] },
      { watch: [] },
    ],
    handlerCalls: [
      ...[
        'onAdd(bar version 100, false)',
        'onDelete(bar version 6)',
        'onDelete({ key: bar, lastKnown: bar version 100 })',
      ],
      ...[
        'onDelete({ key: baz, lastKnown: baz version 7 })',
        'onUpdate(foo version 5, foo version 5)',
      ],
    ],
  },
  {
    origin: fifoTest(
      'TestDeltaFIFO_ReplaceMakesDeletions',
      'two lists: the Tombstone has the state of the first',
    ),
    responses: [
      initialList,
      { watch: [expired] },
      { list: ['100', 'bar@100', 'foo@5'] },
      { watch: [expired] },
      { list: ['101', 'foo@5'] },
      { watch: [] },
    ],
    handlerCalls: [
      ...[
        'onDelete({ key: bar, lastKnown: bar version 100 })',
        'onDelete({ key: baz, lastKnown: baz version 7 })',
      ],
      ...[
        'onUpdate(bar version 6, bar version 100)',
        'onUpdate(foo version 5, foo version 5)',
        'onUpdate(foo version 5, foo version 5)',
      ],
    ],
  },
  {
    origin: fifoTest(
      'TestDeltaFIFO_ReplaceMakesDeletionsReplaced',
      'a surviving object is reported with its new revision',
    ),
    responses: [
      initialList,
      { watch: ['-baz@10', expired] },
      { list: ['11', 'foo@6'] },
      { watch: [] },
    ],
    handlerCalls: [
      'onDelete(baz version 10)',
      'onDelete({ key: bar, lastKnown: bar version 6 })',
      'onUpdate(foo version 5, foo version 6)',
    ],
  },
  {
    origin: fifoTest(
      'TestDeltaFIFO_DeleteExistingNonPropagated',
      'an add and an immediate delete are both reported',
    ),
    responses: [{ list: ['4'] }, { watch: ['+foo@5', '-foo@6'] }],
    handlerCalls: ['onAdd(foo version 5, false)', 'onDelete(foo version 6)'],
  },
  {
    origin: fifoTest('TestDeltaFIFO_HasSynced', 'nothing listed yet'),
    responses: [{ list: 500 }],
    synced: false,
  },
  {
    origin: fifoTest('TestDeltaFIFO_HasSynced', 'an empty list'),
    responses: [{ list: ['1'] }, { watch: [] }],
    synced: true,
  },
  {
    origin: fifoTest('TestDeltaFIFO_HasSynced', 'a list of two, both delivered'),
    responses: [{ list: ['2', 'a@1', 'b@2'] }, { watch: [] }],
    synced: true,
  },
];

/**
 * A queue call and its expected result. A bare number advances the clock by that many milliseconds.
 */
export type QueueStep =
  | number
  | readonly ['get', expected: string | undefined]
  | readonly ['length' | 'numRequeues', expected: number, key?: string]
  | readonly ['add' | 'done' | 'addRateLimited' | 'forget', key: string]
  | readonly ['addAfter', key: string, ms: number];

export const queueCases: readonly { origin: Origin; steps: readonly QueueStep[] }[] = [
  {
    origin: queueTest('TestLen', 'a key is counted once'),
    steps: [
      ['add', 'foo'],
      ['length', 1],
      ['add', 'bar'],
      ['length', 2],
      ['add', 'foo'],
      ['length', 2],
    ],
  },
  {
    origin: queueTest('TestReinsert', 'added back while it is processed'),
    steps: [
      ...([
        ['add', 'foo'],
        ['get', 'foo'],
        ['add', 'foo'],
        ['done', 'foo'],
      ] as const),
      ...([
        ['get', 'foo'],
        ['done', 'foo'],
        ['length', 0],
      ] as const),
    ],
  },
  {
    origin: queueTest('TestCollapse', 'added twice, processed once'),
    steps: [
      ['add', 'bar'],
      ['add', 'bar'],
      ['get', 'bar'],
      ['done', 'bar'],
      ['length', 0],
    ],
  },
  {
    origin: queueTest('TestCollapseWhileProcessing', 'a second worker has to wait'),
    steps: [
      ...([
        ['add', 'foo'],
        ['get', 'foo'],
        ['add', 'foo'],
        ['add', 'foo'],
        ['get', undefined],
      ] as const),
      ...([
        ['done', 'foo'],
        ['get', 'foo'],
        ['done', 'foo'],
        ['length', 0],
      ] as const),
    ],
  },
  {
    origin: queueTest('TestAddWhileProcessing', 'every worker adds its item once more'),
    steps: [
      ...([
        ['add', 'a'],
        ['add', 'b'],
        ['get', 'a'],
        ['add', 'a'],
        ['get', 'b'],
        ['add', 'b'],
      ] as const),
      ...([
        ['done', 'a'],
        ['done', 'b'],
        ['get', 'a'],
        ['done', 'a'],
        ['get', 'b'],
      ] as const),
      ...([
        ['done', 'b'],
        ['length', 0],
      ] as const),
    ],
  },
  {
    origin: delayTest('TestSimpleQueue', 'added once, after its delay'),
    steps: [
      ...([['addAfter', 'foo', 50], ['length', 0], 60, ['length', 1], ['get', 'foo']] as const),
      ...([['done', 'foo'], 10_000, ['length', 0]] as const),
    ],
  },
  {
    origin: delayTest('TestDeduping', 'a later time is dropped'),
    steps: [
      ...([['addAfter', 'foo', 50], ['addAfter', 'foo', 70], ['length', 0], 60] as const),
      ...([['length', 1], ['get', 'foo'], ['done', 'foo'], 20, ['length', 0]] as const),
    ],
  },
  {
    origin: delayTest('TestDeduping', 'an earlier time overrides'),
    steps: [
      ...([['addAfter', 'foo', 50], ['addAfter', 'foo', 30], ['length', 0], 40] as const),
      ...([['length', 1], ['get', 'foo'], ['done', 'foo'], 20, ['length', 0]] as const),
    ],
  },
  {
    origin: delayTest('TestAddTwoFireEarly', 'the second of two comes first'),
    steps: [
      ...([['addAfter', 'foo', 1000], ['addAfter', 'bar', 50], ['length', 0], 60] as const),
      ...([['length', 1], ['get', 'bar'], ['addAfter', 'baz', 2000], 1000] as const),
      ...([['length', 1], ['get', 'foo'], 2000, ['length', 1], ['get', 'baz']] as const),
    ],
  },
  {
    origin: delayTest('TestCopyShifting', 'three times in reverse'),
    steps: [
      ...([
        ['addAfter', 'foo', 1000],
        ['addAfter', 'bar', 500],
        ['addAfter', 'baz', 250],
      ] as const),
      ...([
        ['length', 0],
        2000,
        ['length', 3],
        ['get', 'baz'],
        ['get', 'bar'],
        ['get', 'foo'],
      ] as const),
    ],
  },
  {
    origin: [
      ...(['util/workqueue/rate_limiting_queue_test.go', 'TestRateLimitingQueue'] as const),
      'the delay doubles per key until forget (base 5 ms; upstream uses 1 ms)',
    ],
    steps: [
      ...([
        ['addRateLimited', 'one'],
        4,
        ['length', 0],
        1,
        ['get', 'one'],
        ['done', 'one'],
      ] as const),
      ...([['addRateLimited', 'one'], ['numRequeues', 2, 'one'], 9, ['length', 0], 1] as const),
      ...([['get', 'one'], ['done', 'one'], ['addRateLimited', 'two'], 5, ['get', 'two']] as const),
      ...([
        ['done', 'two'],
        ['forget', 'one'],
        ['numRequeues', 0, 'one'],
      ] as const),
      ...([['addRateLimited', 'one'], 5, ['get', 'one']] as const),
    ],
  },
];

/**
 * The expected delay in ms, keyed by requeue count. These are upstream's values times 5, because
 * its tests use a base delay of 1 ms.
 */
export const backoffCases: readonly {
  origin: Origin;
  delaysMs: Readonly<Record<number, number>>;
}[] = [
  {
    origin: limitTest('TestItemExponentialFailureRateLimiter', 'the first five'),
    delaysMs: { 0: 5, 1: 10, 2: 20, 3: 40, 4: 80 },
  },
  {
    origin: limitTest('TestItemExponentialFailureRateLimiterOverFlow', 'the sixth, and after 1000'),
    delaysMs: { 5: 160, 1000: 1_000_000 },
  },
];
