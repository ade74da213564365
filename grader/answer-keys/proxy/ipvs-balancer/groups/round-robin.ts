import { describe, it } from 'vitest';
import { expectServers } from '../run-scenario.ts';

export function testRoundRobin(): void {
  describe('Round robin', () => {
    it('picks each server in turn, starting at the front of the list', () => {
      expectServers('rr', 'add a 1, add b 1, add c 1, SYN 1-5', ['c', 'b', 'a', 'c', 'b']);
    });

    it('skips servers with weight 0 and ignores other weights', () => {
      expectServers('rr', 'add a 5, add b 0, add c 1, SYN 1-4', ['c', 'a', 'c', 'a']);
    });

    it('sends every connection to the only available server', () => {
      expectServers('rr', 'add a 1, add b 0, SYN 1-3', ['a', 'a', 'a']);
    });

    it('skips several servers with weight 0, even at both ends of the list', () => {
      expectServers('rr', 'add a 0, add b 1, add c 1, add d 0, add e 0, SYN 1-4', [
        'c',
        'b',
        'c',
        'b',
      ]);
    });

    it('returns undefined if no server can be picked', () => {
      expectServers('rr', 'SYN 1, add a 0, add b 0, SYN 2', [undefined, undefined]);
    });

    it('remembers the last pick if no server can be picked', () => {
      const allDrained =
        'update a 0, update b 0, update c 0, SYN 3, update a 1, update b 1, update c 1';
      expectServers('rr', `add a 1, add b 1, add c 1, SYN 1-2, ${allDrained}, SYN 4`, [
        'c',
        'b',
        undefined,
        'a',
      ]);
    });

    it('keeps its place in the rotation as servers come and go', () => {
      const fourServers = 'add a 1, add b 1, add c 1, add d 1, SYN 1-2';
      expectServers('rr', `${fourServers}, add e 1, SYN 3-6`, ['d', 'c', 'b', 'a', 'e', 'd']);
      expectServers('rr', `${fourServers}, delete d, SYN 3`, ['d', 'c', 'b']);
      expectServers('rr', `${fourServers}, delete c, SYN 3`, ['d', 'c', 'b']);
      expectServers('rr', `${fourServers}, update d 0, SYN 3`, ['d', 'c', 'b']);
    });

    it('keeps its place when the last pick is first in the list, or a later server is deleted', () => {
      const threeServers = 'add a 1, add b 1, add c 1, SYN 1';
      expectServers('rr', `${threeServers}, add d 1, SYN 2`, ['c', 'b']);
      expectServers('rr', `${threeServers}, delete a, SYN 2`, ['c', 'b']);
      expectServers('rr', `${threeServers}, delete c, add d 1, SYN 2`, ['c', 'd']);
    });

    it('gives each of twelve servers a turn', () => {
      const letters = [...'lkjihgfedcba'];
      expectServers('rr', `${letters.map((each) => `add ${each} 1`).join(', ')}, SYN 1-13`, [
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
      expectServers('rr', `add l 1, ${draining.join(', ')}, SYN 1-2`, ['l', 'l']);
    });
  });
}
