import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { attachCalls } from '#suite';
import { createApiError, FakeServer } from '../fake-server.ts';
import { playHistories, type Turn } from './play-beside.ts';

type Change = readonly [method: 'put' | 'remove', key: string];

/** Changes that the watch tells, then some that it misses, then some that it tells. */
type History = Readonly<Record<'before' | 'missed' | 'after', readonly Change[]>>;

const change: fc.Arbitrary<Change> = fc.tuple(
  fc.constantFrom('put', 'put', 'remove'),
  fc.constantFrom('d/a', 'd2/a', 'd/a2', 'constructor'),
);
const changes = fc.array(change, { maxLength: 4 });
const history = fc.record({ before: changes, missed: changes, after: changes });

export function checkAnyHistory(): void {
  it('the cache and the handler converge on the server state, whichever events were missed', () => {
    const property = fc.property(casesOf(history, 60), (cases) => {
      const plans = cases.map(planTurns);
      attachCalls(() => (cases.length === 1 ? tellHistory(cases[0]!) : []));
      const endings = playHistories(plans.map(({ turns }) => turns));
      for (const [i, { told, objects }] of plans.entries()) {
        const { cache, heard } = endings[i]!;
        attachCalls(() => [...told, ['The handler received:', ...heard].join('\n  ')]);
        expect(cache, 'The final cache, rules 1 to 8').toEqual(objects);
        const why = 'The final state according to the handler, rules 1 to 8';
        expect(replayLines(heard), why).toEqual(objects);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/** What a server shows of a history, and the objects that it has in the end. */
function planTurns(history: History) {
  const server = new FakeServer();
  const watch = server.watch({ resourceVersion: '0' });
  const takeTurn = (all: readonly Change[]): Turn => {
    for (const [method, key] of all) server[method](key);
    return { list: server.list(), events: watch.drain() };
  };
  const turns: Turn[] = [
    takeTurn([]),
    takeTurn(history.before),
    {
      ...takeTurn(history.missed),
      events: [{ type: 'ERROR', object: createApiError(410).status }],
    },
    takeTurn(history.after),
  ];
  return { turns, told: tellHistory(history), objects: server.describe() };
}

function tellHistory({ before, missed, after }: History): string[] {
  return [
    'informer.poll(), with an empty list',
    `informer.poll(), and the watch delivers: ${describeChanges(before)}`,
    `informer.poll(), with a new list. The watch missed: ${describeChanges(missed)}`,
    `informer.poll(), and the watch delivers: ${describeChanges(after)}`,
  ];
}

function describeChanges(all: readonly Change[]): string {
  return all.map((each) => each.join(' ')).join(', ') || 'nothing';
}

/** The objects that exist for somebody who heard these lines, or the first line that cannot be true. */
function replayLines(lines: readonly string[]): string[] {
  const known = new Map<string, string>();
  for (const line of lines) {
    const [, about = '', revision = ''] = /([\w/]+) version (\d+)\D*$/.exec(line) ?? [];
    const wrong = line.startsWith('onAdd') === known.has(about);
    if (wrong)
      return [
        `"${line}", when ${known.has(about) ? 'the object was already known' : 'the object was unknown'}`,
      ];
    if (!line.startsWith('onDelete')) known.set(about, revision);
    else known.delete(about);
  }
  return [...known].map(([about, revision]) => `${about} version ${revision}`).sort();
}
