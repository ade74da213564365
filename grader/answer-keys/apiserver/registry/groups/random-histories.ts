import type { Stored, Unstructured, WatchEvent } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { attachCalls, batchAll } from '#suite';
import { pods, TestEtcd } from '../fixtures.ts';
import {
  anyHistory,
  anyView,
  formatAction,
  formatOutcome,
  maskVersion,
  RegistryModel,
  toBatchStep,
  toViewArgs,
} from '../model.ts';
import { createRegistryOn } from './harness.ts';

/** Tests all the rules together by comparing random request histories with a model. */
export function testRandomHistories(): void {
  it('agrees with a simple model on random requests, and a watch reports every change', async () => {
    const property = fc.property(anyHistory, anyView, (history, view) => {
      const store = new TestEtcd();
      const strategy = {
        ...pods,
        gracePeriodSeconds: (_pod: unknown, requested?: number) => requested ?? 0,
      };
      const registry = createRegistryOn(store, strategy);
      const steps = history.map((action) => toBatchStep(action, registry));
      const args = toViewArgs(view);
      const watchIndex = Math.min(view.after, history.length);
      const outcomes = batchAll([
        ...steps.slice(0, watchIndex),
        { on: registry, method: 'watch', args: args.watch },
        ...steps.slice(watchIndex),
        { on: registry, method: 'list', args: args.list },
        { on: watchIndex, method: 'drain', args: [] },
      ]);
      outcomes.splice(watchIndex, 1);
      const model = new RegistryModel();
      for (const [i, action] of history.entries()) {
        attachCalls(() => history.slice(0, i + 1).map(formatAction));
        const expected = model.run(action);
        const actual = formatOutcome(outcomes[i]);
        expect(
          expected.includes('any resourceVersion') ? maskVersion(actual) : actual,
          "Rules 2 to 7. Compared: the last request's result, or its error's reason",
        ).toBe(expected);
      }
      const [list, events] = outcomes.slice(-2).map((each) => {
        if ('error' in each) throw each.error;
        return each.value;
      }) as [{ items: Stored<Unstructured>[] }, WatchEvent<Unstructured>[]];

      const visible = model.list(view);
      expect(
        summarize(list.items),
        `Rules 2 to 7. Compared: the items of list(${formatArgs(args.list)}) afterward`,
      ).toEqual(visible);
      expect(
        summarize(replayEvents(events)),
        `Rules 8 to 12: A client calls watch(${formatArgs(args.watch)}) after ${watchIndex} of these requests. Compared: the client's objects after it applies every event`,
      ).toEqual(visible);
    });
    await fc.assert(property, { numRuns: 10 });
  });

  const formatArgs = (args: readonly unknown[]) =>
    args.map((each) => JSON.stringify(each)).join(', ');

  const summarize = (objects: readonly Stored<Unstructured>[]) =>
    objects.map((object) => formatOutcome({ value: object }));

  function replayEvents(events: readonly WatchEvent<Unstructured>[]): Stored<Unstructured>[] {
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
