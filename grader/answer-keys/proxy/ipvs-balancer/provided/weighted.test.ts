// The scheduler passes over the list repeatedly, picking servers whose weight reaches a threshold
// that drops after each pass.
import { describe, expect, it } from 'vitest';
import { type Scheduler, VirtualServer } from '../reference.ts';
import { runAndFormat } from '../scenario.ts';

const picks = (scheduler: Scheduler, scenario: string) =>
  runAndFormat(new VirtualServer(scheduler), scenario);

describe('weighted round robin', () => {
  it('picks servers in proportion to their weights, heaviest first', () => {
    const message = 'The threshold is 1 at first, then 4, 3, 2, 1';
    expect(picks('wrr', 'add a 1, add b 2, add c 4, SYN 1-10'), message).toBe(
      'c b a c c c b c b a',
    );
  });

  it('lowers the threshold by the greatest common divisor, so weights 4 and 2 act like 2 and 1', () => {
    expect(picks('wrr', 'add a 2, add b 4, SYN 1-8')).toBe('b a b b a b b a');
    expect(picks('wrr', 'add a 5, add b 5, add c 5, SYN 1-5')).toBe('c b a c b');
  });

  it('skips weight 0 and leaves it out of the divisor', () => {
    expect(picks('wrr', 'add a 3, add b 0, add c 6, SYN 1-5')).toBe('c a c c a');
    expect(picks('wrr', 'add a 0, add b 1, SYN 1-3')).toBe('b b b');
  });

  it('picks no server if the list is empty or all weights are 0', () => {
    expect(picks('wrr', 'SYN 1, add a 0, SYN 2, update a 2, SYN 3')).toBe('- - a');
  });

  it('restarts at the front of the list after any change', () => {
    const threeServers = 'add a 1, add b 1, add c 1, SYN 1';
    expect(picks('wrr', `${threeServers}, update a 1, SYN 2`), 'A weight is updated').toBe('c c');
    expect(picks('wrr', `${threeServers}, add d 1, SYN 2`), 'A server is added').toBe('c d');
    expect(picks('wrr', `${threeServers}, SYN 2, delete b, SYN 3`), 'A server is deleted').toBe(
      'c b c',
    );
  });

  it("keeps the threshold after a change if it's still valid", () => {
    const scenario = 'add a 1, add b 5, SYN 1-4, update a 4, SYN 5-7';
    expect(picks('wrr', scenario), 'The threshold was 1, 5 and 4, and stays 4').toBe(
      'b a b b b a b',
    );
  });

  it('lowers a threshold above the maximum weight to that weight, and keeps it there', () => {
    const scenario = 'add a 1, add b 3, SYN 1-4, update b 0, update b 3, SYN 5-7';
    const message = 'The threshold was 2, is 1 while a is alone, and stays 1 when b is back';
    expect(picks('wrr', scenario), message).toBe('b a b b b a b');
  });

  it('rounds a threshold between two steps to a step', () => {
    const scenario = 'add a 1, add b 9, SYN 1-6, update a 3, SYN 7-10';
    const message = 'The threshold was 6. With steps of 3 it becomes 7, then 4, then 1';
    expect(picks('wrr', scenario), message).toBe('b a b b b b b b b a');
  });
});
