import type { Stored, Unstructured, WatchEvent } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { batchAll } from '#suite';
import {
  type Act,
  acts,
  anyVersion,
  argsOf,
  Model,
  outcomeOf,
  stepOf,
  toldAct,
  views,
} from '../model.ts';
import { Etcd, pods } from '../world.ts';
import { over } from './set-up.ts';

/** All rules together, against a map and a counter. */
export function anyHistory(): void {
  it('agrees with a simple model on random requests, and a watch reports every change', () => {
    const property = fc.property(acts, views, (history, view) => {
      const store = new Etcd();
      const strategy = {
        ...pods,
        gracePeriodSeconds: (_pod: unknown, asked?: number) => asked ?? 0,
      };
      const registry = over(store, strategy);
      const steps = history.map((act) => stepOf(act, registry));
      const args = argsOf(view);
      const at = Math.min(view.after, history.length);
      const outcomes = batchAll([
        ...steps.slice(0, at),
        { on: registry, method: 'watch', args: args.watch },
        ...steps.slice(at),
        { on: registry, method: 'list', args: args.list },
        { on: at, method: 'drain', args: [] },
      ]);
      outcomes.splice(at, 1);
      const model = new Model();
      for (const [i, act] of history.entries()) {
        const expected = model.run(act);
        const got = outcomeOf(outcomes[i]);
        expect(
          expected.includes('any resourceVersion') ? anyVersion(got) : got,
          `${story(history, i)}\nThe last one returns`,
        ).toBe(expected);
      }
      const [list, events] = outcomes.slice(-2).map((each) => {
        if ('error' in each) throw each.error;
        return each.value;
      }) as [{ items: Stored<Unstructured>[] }, WatchEvent<Unstructured>[]];
      const told = story(history, history.length);
      const seen = model.list(view);
      expect(shortly(list.items), `${told}\nThen list(${texts(args.list)}) returns`).toEqual(seen);
      expect(
        shortly(replayed(events)),
        `${told}\nThe events from watch(${texts(args.watch)}), opened after ${at} of these requests, add up to`,
      ).toEqual(seen);
    });
    fc.assert(property, { numRuns: 10 });
  });

  const story = (history: readonly Act[], last: number) =>
    history
      .slice(0, last + 1)
      .map(toldAct)
      .join('\n');

  const texts = (args: readonly unknown[]) => args.map((each) => JSON.stringify(each)).join(', ');

  const shortly = (objects: readonly Stored<Unstructured>[]) =>
    objects.map((object) => outcomeOf({ value: object }));

  function replayed(events: readonly WatchEvent<Unstructured>[]): Stored<Unstructured>[] {
    const objects = new Map<string, Stored<Unstructured>>();
    for (const { type, object } of events) {
      if (type === 'ERROR' || type === 'BOOKMARK') continue;
      const key = `${object.metadata.namespace}/${object.metadata.name}`;
      if (type === 'DELETED') objects.delete(key);
      else objects.set(key, object);
    }
    return [...objects.entries()].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, each]) => each);
  }
}
