import { describe, expect, it } from 'vitest';
import { runScenario } from '../run-scenario.ts';

export function testRoundRobin(): void {
  describe('Round robin', () => {
    it('picks each server in turn, starting at the front of the list', () => {
      const received = runScenario('rr', 'add a 1, add b 1, add c 1, SYN 1-5');
      expect(received, 'Rule 1: the list is c, b, a').toEqual(['c', 'b', 'a', 'c', 'b']);
    });

    it('skips servers with weight 0 and ignores other weights', () => {
      const received = runScenario('rr', 'add a 5, add b 0, add c 1, SYN 1-4');
      expect(received, 'Rule 1: a weighs 5, b 0, c 1').toEqual(['c', 'a', 'c', 'a']);
    });

    it('sends every connection to the only available server', () => {
      const received = runScenario('rr', 'add a 1, add b 0, SYN 1-3');
      expect(received, 'Rule 1: the search wraps around to the last server picked').toEqual([
        'a',
        'a',
        'a',
      ]);
    });

    it('skips several servers with weight 0, even at both ends of the list', () => {
      const received = runScenario('rr', 'add a 0, add b 1, add c 1, add d 0, add e 0, SYN 1-4');
      expect(received, 'Rule 1: the list is e, d, c, b, a').toEqual(['c', 'b', 'c', 'b']);
    });

    it('returns undefined if no server can be picked', () => {
      const received = runScenario('rr', 'SYN 1, add a 0, add b 0, SYN 2');
      expect(received, 'Rule 2: an empty list; every weight is 0').toEqual([undefined, undefined]);
    });

    it('remembers the last pick if no server can be picked', () => {
      const allDrained =
        'update a 0, update b 0, update c 0, SYN 3, update a 1, update b 1, update c 1';
      const received = runScenario(
        'rr',
        `add a 1, add b 1, add c 1, SYN 1-2, ${allDrained}, SYN 4`,
      );
      expect(received, 'Rule 2: b was the last pick, so a is next').toEqual([
        'c',
        'b',
        undefined,
        'a',
      ]);
    });

    it('keeps its place in the rotation as servers come and go', () => {
      const fourServers = 'add a 1, add b 1, add c 1, add d 1, SYN 1-2';
      const message = 'Rule 1: the last pick was c';
      expect(
        runScenario('rr', `${fourServers}, add e 1, SYN 3-6`),
        `${message}, and e is new`,
      ).toEqual(['d', 'c', 'b', 'a', 'e', 'd']);
      expect(
        runScenario('rr', `${fourServers}, delete d, SYN 3`),
        `${message}, and d is deleted`,
      ).toEqual(['d', 'c', 'b']);
      expect(
        runScenario('rr', `${fourServers}, delete c, SYN 3`),
        `${message}, and c is deleted`,
      ).toEqual(['d', 'c', 'b']);
      expect(
        runScenario('rr', `${fourServers}, update d 0, SYN 3`),
        `${message}, and d has weight 0`,
      ).toEqual(['d', 'c', 'b']);
    });

    it('keeps its place when the last pick is first in the list, or a later server is deleted', () => {
      const threeServers = 'add a 1, add b 1, add c 1, SYN 1';
      const message = 'Rule 1: the last pick was c';
      expect(
        runScenario('rr', `${threeServers}, add d 1, SYN 2`),
        `${message}, and d is new`,
      ).toEqual(['c', 'b']);
      expect(
        runScenario('rr', `${threeServers}, delete a, SYN 2`),
        `${message}, and a is deleted`,
      ).toEqual(['c', 'b']);
      expect(
        runScenario('rr', `${threeServers}, delete c, add d 1, SYN 2`),
        'Rule 1: c is deleted, so the rotation restarts at the front',
      ).toEqual(['c', 'd']);
    });

    it('gives each of twelve servers a turn', () => {
      const letters = [...'lkjihgfedcba'];
      const received = runScenario(
        'rr',
        `${letters.map((each) => `add ${each} 1`).join(', ')}, SYN 1-13`,
      );
      expect(received, 'Rule 1: the list is a to l').toEqual([
        'a',
        'b',
        'c',
        'd',
        'e',
        'f',
        'g',
        'h',
        'i',
        'j',
        'k',
        'l',
        'a',
      ]);
      const draining = letters.slice(1).map((each) => `add ${each} 0`);
      const message = 'Rule 1: of twelve servers, only the last one has a weight above 0';
      expect(runScenario('rr', `add l 1, ${draining.join(', ')}, SYN 1-2`), message).toEqual([
        'l',
        'l',
      ]);
    });
  });
}
