import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { attachCalls } from '#suite';
import { createApiError, FakeServer } from '../fake-server.ts';
import { type PollStep, runHistories } from './run-histories.ts';

type Change = readonly [method: 'put' | 'remove', key: string];

/**
 * Changes that the watch delivers, followed by some that it misses, followed by more that it
 * delivers.
 */
type History = Readonly<Record<'before' | 'missed' | 'after', readonly Change[]>>;

const change: fc.Arbitrary<Change> = fc.tuple(
  fc.constantFrom('put', 'put', 'remove'),
  fc.constantFrom('d/a', 'd2/a', 'd/a2', 'constructor'),
);
const changes = fc.array(change, { maxLength: 4 });
const history = fc.record({ before: changes, missed: changes, after: changes });

/** Tests the informer on random histories in which the watch misses some changes. */
export function testRandomHistories(): void {
  it('the cache and the handler converge on the server state, whichever events were missed', async () => {
    const property = fc.property(casesOf(history, 60), (cases) => {
      const plans = cases.map(planPolls);
      const results = runHistories(
        plans.map(({ polls }) => polls),
        () => (cases.length === 1 ? describeHistory(cases[0]!) : []),
      );
      for (const [i, { description, objects }] of plans.entries()) {
        const { cache, handlerCalls } = results[i]!;
        attachCalls(() => [
          ...description,
          ['The handler received:', ...handlerCalls].join('\n  '),
        ]);
        expect(
          cache,
          'Rules 5 to 8. Compared: the objects in the cache at the end, sorted',
        ).toEqual(objects);
        const message =
          "Rules 5 to 8. Compared: the objects that exist according to the handler's calls";
        expect(replayHandlerCalls(handlerCalls), message).toEqual(objects);
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Returns the server's side of each poll, a description of the history, and the final objects. */
function planPolls(history: History) {
  const server = new FakeServer();
  const watch = server.watch({ resourceVersion: '0' });
  const applyChanges = (batch: readonly Change[]): PollStep => {
    for (const [method, key] of batch) server[method](key);
    return { list: server.list(), events: watch.drain() };
  };
  const polls: PollStep[] = [
    applyChanges([]),
    applyChanges(history.before),
    {
      ...applyChanges(history.missed),
      events: [{ type: 'ERROR', object: createApiError(410).status }],
    },
    applyChanges(history.after),
  ];
  return { polls, description: describeHistory(history), objects: server.describe() };
}

function describeHistory({ before, missed, after }: History): string[] {
  return [
    'informer.poll(), with an empty list',
    `informer.poll(), and the watch delivers: ${describeChanges(before)}`,
    `informer.poll(), with a new list. The watch missed: ${describeChanges(missed)}`,
    `informer.poll(), and the watch delivers: ${describeChanges(after)}`,
  ];
}

function describeChanges(batch: readonly Change[]): string {
  return batch.map((each) => each.join(' ')).join(', ') || 'nothing';
}

/**
 * Rebuilds the set of objects from the handler calls, or returns the first call that contradicts
 * the earlier ones.
 */
function replayHandlerCalls(lines: readonly string[]): string[] {
  const revisions = new Map<string, string>();
  for (const line of lines) {
    const [, key = '', revision = ''] = /([\w/]+) version (\d+)\D*$/.exec(line) ?? [];
    const isInconsistent = line.startsWith('onAdd') === revisions.has(key);
    if (isInconsistent)
      return [
        `"${line}", when ${revisions.has(key) ? 'the object was already known' : 'the object was unknown'}`,
      ];
    if (!line.startsWith('onDelete')) revisions.set(key, revision);
    else revisions.delete(key);
  }
  return [...revisions].map(([key, revision]) => `${key} version ${revision}`).sort();
}
