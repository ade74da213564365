import { describe, expect, it } from 'vitest';
import { play } from '../play.ts';

/** Least connection. */
export function testLeastConnection(): void {
  describe('Least connection', () => {
    /** The list is c, b, a. */
    const three = 'add a 1, add b 1, add c 1';

    it('the server with the fewest connections, or the first of several in the list', () => {
      const received = play('lc', `${three}, SYN 1-4, expire 3, expire 2, SYN 5-6`);
      expect(received, 'Rule 7: at the end, c has 2 connections, and b and a have none').toEqual([
        'c',
        'b',
        'a',
        'c',
        'b',
        'a',
      ]);
    });

    it('a server with weight 0 is passed over, other weights make no difference', () => {
      const received = play('lc', 'add a 1, add b 9, add c 0, SYN 1-4');
      expect(received, 'Rule 8: a weighs 1, b 9, c 0').toEqual(['b', 'a', 'b', 'a']);
    });

    it('if no server can be chosen, the connection goes nowhere', () => {
      expect(play('lc', 'SYN 1, add a 0, SYN 2'), 'Rule 8: an empty list; weight 0').toEqual([
        undefined,
        undefined,
      ]);
    });

    it('a connection that has ended costs less than an open one', () => {
      const received = play('lc', `${three}, SYN 1-3, FIN 2, SYN 4`);
      expect(received, 'Rule 7: b has only one that has ended').toEqual(['c', 'b', 'a', 'b', 'b']);
    });

    it('a connection that has ended costs more than none', () => {
      const received = play('lc', `${three}, SYN 1-2, FIN 1, FIN 2, SYN 3`);
      expect(received, 'Rule 7: c and b have one that has ended, a has none').toEqual([
        'c',
        'b',
        'c',
        'b',
        'a',
      ]);
    });

    it('a connection that is replaced does not count any more', () => {
      const received = play('lc', 'add a 1, add b 1, SYN 1-3, FIN 3, SYN 3');
      expect(received, 'Rule 5: without it, a and b have one each').toEqual([
        'b',
        'a',
        'b',
        'b',
        'b',
      ]);
    });

    it('hundreds of open connections are not too many', () => {
      const received = play('lc', 'add a 1, SYN 1-400, add b 1, SYN 401-403');
      expect(received.slice(-4), 'Rule 7: a has 400, and b has fewer').toEqual([
        'a',
        'b',
        'b',
        'b',
      ]);
    });

    it('256 that have ended cost as much as an open one', () => {
      const ended = Array.from({ length: 255 }, (_, i) => `SYN ${i + 1}, FIN ${i + 1}`).join(', ');
      const story = `add a 1, SYN 999, ${ended}, add b 1, SYN 1000-1002, FIN 1002, SYN 1003`;
      const why = 'Rule 7: a has one that is open, and 255 that have ended, then 256';
      expect(play('lc', story).slice(-5), why).toEqual(['b', 'b', 'a', 'a', 'b']);
    });
  });
}
