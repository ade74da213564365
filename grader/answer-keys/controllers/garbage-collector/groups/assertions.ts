import { type Assertion, expect } from 'vitest';
import type { World } from '../world.ts';

/** Starts an assertion about a result of the world's `sync` or `settle`. */
export function expectWrites(writes: readonly string[], note: string): Assertion {
  return expect(writes, `${note}. Compared: your writes to the apiserver during the last sync`);
}

/** Starts an assertion about the objects that still exist. */
export function expectRemaining(world: World, note: string): Assertion {
  return expect(world.remaining(), `${note}. Compared: the objects that still exist`);
}

/** Expects the apiserver's rejection of a write to propagate out of `sync`. */
export function expectSyncToThrow(world: World, name: string, write: string): void {
  expect(
    world.trySync(name),
    `Rule 9: The apiserver rejects ${write}. Compared: what sync threw`,
  ).toBe('an ApiError');
}
