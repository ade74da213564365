import type { PersistentVolume } from 'course/kit';
import { canServe, findVolume, type isReservedFor } from '#exercise/controllers/pv-binder';
import { attachCalls, callAll } from '#suite';
import { describeCall, describeClaim, describeVolume } from './describe.ts';
import type { Claim, Volume } from './objects.ts';

/** The arguments of one `findVolume` call. */
export type Search = readonly [claim: Claim, volumes: readonly Volume[], waits?: boolean];

/**
 * Returns the name of the volume that each search finds, or `none`. Logs the calls, to be shown if
 * the test fails.
 */
export function findAll(...searches: readonly Search[]): string[] {
  const found = callAll(
    searches.map(([claim, volumes, waits = false]) => ({
      on: findVolume,
      args: [claim, volumes, waits],
    })),
  ).map(nameOf);
  attachCalls(() =>
    searches.map(([claim, volumes, waits = false], i) =>
      describeCall(`findVolume(${claim.metadata.name}, volumes, ${waits}) -> ${found[i]}`, [
        describeClaim(claim),
        ...volumes.map(describeVolume),
      ]),
    ),
  );
  return found;
}

/** Returns the name of the volume that one search finds, or `none`. */
export function find(...search: Search): string {
  return findAll(search)[0]!;
}

function nameOf(found: unknown): string {
  const name = (found as PersistentVolume | undefined)?.metadata?.name;
  return name ?? (found ? `${found}` : 'none');
}

/** Calls `canServe` or `isReservedFor` on each pair and returns the results. */
export function checkPairs(
  predicate: typeof canServe | typeof isReservedFor,
  pairs: readonly (readonly [Volume, Claim])[],
): unknown[] {
  const name = predicate === canServe ? 'canServe' : 'isReservedFor';
  const results = callAll(pairs.map((args) => ({ on: predicate, args })));
  attachCalls(() =>
    pairs.map(([volume, claim], i) =>
      describeCall(`${name}(volume, claim) -> ${results[i]}`, [
        describeVolume(volume),
        `${describeClaim(claim)} (${claim.metadata.uid})`,
      ]),
    ),
  );
  return results;
}
