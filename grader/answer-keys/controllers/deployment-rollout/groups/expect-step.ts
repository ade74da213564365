import { expect } from 'vitest';
import { describeOutcome, type World } from '../world.ts';

export const writes = "Compared: the sync's writes to ReplicaSets";

/** Runs one sync and checks its writes to ReplicaSets. */
export function expectStep(world: World, expected: readonly string[], note: string): void {
  expect(world.step(), `${note}. ${writes}`).toEqual(expected);
}

/** Runs one sync and checks that it throws this error, such as `409 Conflict`. */
export function expectSyncToThrow(world: World, error: string): void {
  const outcome = describeOutcome(() => world.sync());
  expect(
    outcome,
    `Rule 12: The apiserver rejects updates with ${error}. Compared: what sync threw`,
  ).toBe(error);
}

export function expectSizes(world: World, expected: Record<string, number>, note: string): void {
  expect(world.sizes(), `${note}. Compared: the final size of each version's ReplicaSet`).toEqual(
    expected,
  );
}
