import type { PersistentVolume } from 'course/kit';
import { expect } from 'vitest';
import { canServe, findVolume, type isReservedFor } from '#exercise/controllers/pv-binder';
import * as reference from '#reference/controllers/pv-binder';
import { attachCalls, callAll } from '#suite';
import { describeCall, describeClaim, describeVolume } from './describe.ts';
import type { Claim, Volume } from './objects.ts';

/** The arguments of one `findVolume` call. */
export type Search = readonly [claim: Claim, volumes: readonly Volume[], waits?: boolean];

/** Expects each search to find the volume with this name, or `none`. Shows only the wrong call. */
export function expectFound(
  searches: readonly Search[],
  expected: readonly string[],
  note?: string | ((found: string) => string),
): void {
  const found = callAll(
    searches.map(([claim, volumes, waits = false]) => ({
      on: findVolume,
      args: [claim, volumes, waits],
    })),
  ).map(nameOf);
  const wrong = found.findIndex((name, i) => name !== expected[i]);
  if (wrong < 0) return;
  const search = searches[wrong]!;
  const [claim, volumes, waits = false] = search;
  attachCalls(() => [
    describeCall(`findVolume(claim, volumes, ${waits})`, [
      describeClaim(claim),
      ...volumes.map(describeVolume),
    ]),
  ]);
  const reason =
    explainUnfit(search, found[wrong]!) ??
    (typeof note === 'function' ? note(found[wrong]!) : note);
  const message = [reason, 'Compared: the name of the volume that findVolume returned'];
  const [actualName, expectedName] = [found[wrong], expected[wrong]].map((name) =>
    name === 'none' ? undefined : name,
  );
  expect(actualName, message.filter(Boolean).join('. ')).toBe(expectedName);
}

/** Explains why the claim can't take this volume, whatever its class and labels. */
function explainUnfit([claim, volumes, waits]: Search, name: string): string | undefined {
  const volume = volumes.find(({ metadata }) => metadata.name === name);
  if (!volume) return undefined;
  const { volumeName = name } = claim.spec ?? {};
  const isReserved = reference.isReservedFor(volume, claim);
  if (volumeName !== name) return `Rule 9: The claim's volumeName is "${volumeName}"`;
  if (!reference.canServe(volume, claim))
    return `Rule ${isReserved ? 8 : 4}: The volume "${name}" can't serve the claim`;
  if (isReserved) return undefined;
  if (volume.spec?.claimRef) return `The claimRef of the volume "${name}" refers to another claim`;
  return waits
    ? `Rule 10: The claim waits, and the volume "${name}" isn't reserved for it`
    : undefined;
}

function nameOf(found: unknown): string {
  const name = (found as PersistentVolume | undefined)?.metadata?.name;
  return name ?? (found ? `${found}` : 'none');
}

/** Checks the result of `canServe` or `isReservedFor` for each pair. Shows only the wrong call. */
export function expectPairs(
  predicate: typeof canServe | typeof isReservedFor,
  pairs: readonly (readonly [Volume, Claim])[],
  expected: readonly boolean[],
  explain?: (results: readonly unknown[]) => string,
): void {
  const results = callAll(pairs.map((args) => ({ on: predicate, args })));
  const wrong = results.findIndex((result, i) => result !== expected[i]);
  if (wrong < 0) return;
  const [volume, claim] = pairs[wrong]!;
  const name = predicate === canServe ? 'canServe' : 'isReservedFor';
  attachCalls(() => [
    describeCall(`${name}(volume, claim)`, [describeVolume(volume), describeClaim(claim)]),
  ]);
  expect(results[wrong], `${explain?.(results) ?? ''} Compared: the result of ${name}`).toBe(
    expected[wrong],
  );
}
