import type { WatchResponse } from 'course/kit';
import { expect } from 'vitest';
import type { WatchHub } from '#exercise/etcd/watch';
import { batch } from '#suite';
import {
  expectValidResponses,
  expectWholeRevisions,
  formatDrainResult,
  toDrainResult,
} from './expectations.ts';
import type { Round } from './rounds.ts';
import type { World } from './world.ts';

/** Returns a batched call's result, or throws its error. */
type DeferredResult = () => unknown;

/**
 * Runs one round: compacts, opens watchers, writes and cancels, then checks each drain against the
 * model.
 */
export function runRound(round: Round, world: World, hub: WatchHub): void {
  world.compact(round);
  const watchArgs = world.getWatchArgs(round);
  const watchResults = callInBatch(
    hub,
    watchArgs.map((args) => ['watch', ...args]),
  );
  for (const [i, args] of watchArgs.entries()) world.watch(args, watchResults[i] as () => number);
  for (const changes of round.writes) world.write(changes);
  const toCancel = world.getIdsToCancel(round);
  const toDrain = world.getIdsToDrain(round);
  const results = callInBatch(hub, [
    ...toCancel.map((id) => ['cancel', id]),
    ...toDrain.map((id) => ['drain', id]),
  ]);
  for (const [i, id] of toCancel.entries()) world.cancel(id, results[i] as DeferredResult);
  for (const [i, id] of toDrain.entries())
    expectDrainToMatchModel(id, world, results[toCancel.length + i] as () => WatchResponse[]);
}

function expectDrainToMatchModel(
  watchId: number,
  world: World,
  getResponses: () => WatchResponse[],
): void {
  const note = world.describeWatcher(watchId);
  const { expected, responses } = world.drain(watchId, getResponses);
  const received = toDrainResult(responses);
  const rules = 'tooLate' in expected || 'tooLate' in received ? 'Rules 12 and 13: ' : '';
  const description = `${rules}${note} Compared: what the last call, drain(${watchId}), delivered`;
  expect(formatDrainResult(received), description).toEqual(formatDrainResult(expected));
  expect(received, description).toEqual(expected);
  if ('tooLate' in expected) return;
  expectValidResponses(responses, { watchId, revision: world.store.revision });
  expectWholeRevisions(responses);
}

function callInBatch(hub: WatchHub, calls: unknown[][]): DeferredResult[] {
  if (calls.length === 0) return [];
  return batch(hub, calls).map((outcome) => () => {
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  });
}
