import { describe, it } from 'vitest';
import { expectServers } from '../run-scenario.ts';

export function testLeastConnection(): void {
  describe('Least connection', () => {
    /** New servers go to the front, so the list is c, b, a. */
    const threeServers = 'add a 1, add b 1, add c 1';

    it('picks the server with the fewest connections, or the first in the list in a tie', () => {
      expectServers('lc', `${threeServers}, SYN 1-4, expire 3, expire 2, SYN 5-6`, [
        'c',
        'b',
        'a',
        'c',
        'b',
        'a',
      ]);
    });

    it('skips servers with weight 0 and ignores other weights', () => {
      expectServers('lc', 'add a 1, add b 9, add c 0, SYN 1-4', ['b', 'a', 'b', 'a']);
    });

    it('returns undefined if no server can be picked', () => {
      expectServers('lc', 'SYN 1, add a 0, SYN 2', [undefined, undefined]);
    });

    it('counts an ended connection as less than an active one', () => {
      expectServers('lc', `${threeServers}, SYN 1-3, FIN 2, SYN 4`, ['c', 'b', 'a', 'b', 'b']);
    });

    it('counts an ended connection as more than none', () => {
      expectServers('lc', `${threeServers}, SYN 1-2, FIN 1, FIN 2, SYN 3`, [
        'c',
        'b',
        'c',
        'b',
        'a',
      ]);
    });

    it('no longer counts a connection that has been replaced', () => {
      expectServers('lc', 'add a 1, add b 1, SYN 1-3, FIN 3, SYN 3', ['b', 'a', 'b', 'b', 'b']);
    });

    it('handles hundreds of active connections', () => {
      expectServers('lc', 'add a 1, SYN 1-400, add b 1, SYN 401-403', ['a', 'b', 'b', 'b']);
    });

    it('counts 256 ended connections as one active one', () => {
      const ended = Array.from({ length: 255 }, (_, i) => `SYN ${i + 1}, FIN ${i + 1}`).join(', ');
      const scenario = `add a 1, SYN 999, ${ended}, add b 1, SYN 1000-1002, FIN 1002, SYN 1003`;
      expectServers('lc', scenario, ['b', 'b', 'a', 'a', 'b']);
    });
  });
}
