import { describe } from 'vitest';
import { findIsolation } from '../isolation/find-isolation.ts';

const { isAvailable: found, description: says } = findIsolation();
if (!found) console.warn(`SKIPPED: Pods behind walls. ${says}`);

/** The same tests for Pods behind walls, where they can be had, and for plain processes. */
export function inBothWorlds(test: (walls: boolean) => void): void {
  describe.skipIf(!found)('Pods with walls', () => test(true));
  describe('Pods as plain processes', () => test(false));
}

/** Tests of what only walls can do. */
export const withWalls = describe.skipIf(!found);
