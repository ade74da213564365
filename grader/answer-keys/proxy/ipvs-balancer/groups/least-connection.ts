import { describe, expect, it } from 'vitest';
import { runScenario } from '../run-scenario.ts';

export function testLeastConnection(): void {
  describe('Least connection', () => {
    /** New servers go to the front, so the list is c, b, a. */
    const threeServers = 'add a 1, add b 1, add c 1';

    it('picks the server with the fewest connections, or the first in the list in a tie', () => {
      const received = runScenario('lc', `${threeServers}, SYN 1-4, expire 3, expire 2, SYN 5-6`);
      expect(received, 'Rule 7: at the end, c has 2 connections, and b and a have none').toEqual([
        'c',
        'b',
        'a',
        'c',
        'b',
        'a',
      ]);
    });

    it('skips servers with weight 0 and ignores other weights', () => {
      const received = runScenario('lc', 'add a 1, add b 9, add c 0, SYN 1-4');
      expect(received, 'Rule 8: a weighs 1, b 9, c 0').toEqual(['b', 'a', 'b', 'a']);
    });

    it('returns undefined if no server can be picked', () => {
      expect(runScenario('lc', 'SYN 1, add a 0, SYN 2'), 'Rule 8: an empty list; weight 0').toEqual(
        [undefined, undefined],
      );
    });

    it('counts an ended connection as less than an active one', () => {
      const received = runScenario('lc', `${threeServers}, SYN 1-3, FIN 2, SYN 4`);
      expect(received, 'Rule 7: b has just one connection, which has ended').toEqual([
        'c',
        'b',
        'a',
        'b',
        'b',
      ]);
    });

    it('counts an ended connection as more than none', () => {
      const received = runScenario('lc', `${threeServers}, SYN 1-2, FIN 1, FIN 2, SYN 3`);
      expect(received, 'Rule 7: c and b each have one ended connection, and a has none').toEqual([
        'c',
        'b',
        'c',
        'b',
        'a',
      ]);
    });

    it('no longer counts a connection that has been replaced', () => {
      const received = runScenario('lc', 'add a 1, add b 1, SYN 1-3, FIN 3, SYN 3');
      expect(received, 'Rule 5: without the old connection, a and b have one each').toEqual([
        'b',
        'a',
        'b',
        'b',
        'b',
      ]);
    });

    it('handles hundreds of active connections', () => {
      const received = runScenario('lc', 'add a 1, SYN 1-400, add b 1, SYN 401-403');
      expect(received.slice(-4), 'Rule 7: a has 400 connections, and b has fewer').toEqual([
        'a',
        'b',
        'b',
        'b',
      ]);
    });

    it('counts 256 ended connections as one active one', () => {
      const ended = Array.from({ length: 255 }, (_, i) => `SYN ${i + 1}, FIN ${i + 1}`).join(', ');
      const scenario = `add a 1, SYN 999, ${ended}, add b 1, SYN 1000-1002, FIN 1002, SYN 1003`;
      const message = 'Rule 7: a has one active connection and 255 ended ones, then 256';
      expect(runScenario('lc', scenario).slice(-5), message).toEqual(['b', 'b', 'a', 'a', 'b']);
    });
  });
}
