import { describe, expect, it } from 'vitest';
import { type Scheduler, VirtualServer } from '../reference.ts';
import { answersOf } from '../story.ts';

const played = (scheduler: Scheduler, story: string) =>
  answersOf(new VirtualServer(scheduler), story);

describe('Weighted round robin', () => {
  it('weights 1, 2 and 4: as often as each weighs, the heavy ones first', () => {
    const bars = 'The bar is 1 at first, then 4, 3, 2, 1';
    expect(played('wrr', 'add a 1, add b 2, add c 4, SYN 1-10'), bars).toBe('c b a c c c b c b a');
  });

  it('the bar sinks by the common divisor: 4 and 2 are like 2 and 1', () => {
    expect(played('wrr', 'add a 2, add b 4, SYN 1-8')).toBe('b a b b a b b a');
    expect(played('wrr', 'add a 5, add b 5, add c 5, SYN 1-5')).toBe('c b a c b');
  });

  it('weight 0 is passed over and does not count for the divisor', () => {
    expect(played('wrr', 'add a 3, add b 0, add c 6, SYN 1-5')).toBe('c a c c a');
    expect(played('wrr', 'add a 0, add b 1, SYN 1-3')).toBe('b b b');
  });

  it('nobody is chosen when there is nobody, or all have weight 0', () => {
    expect(played('wrr', 'SYN 1, add a 0, SYN 2, update a 2, SYN 3')).toBe('- - a');
  });

  it('after any change the search begins at the front', () => {
    const three = 'add a 1, add b 1, add c 1, SYN 1';
    expect(played('wrr', `${three}, update a 1, SYN 2`), 'A weight is written').toBe('c c');
    expect(played('wrr', `${three}, add d 1, SYN 2`), 'A server is added').toBe('c d');
    expect(played('wrr', `${three}, SYN 2, delete b, SYN 3`), 'One is deleted').toBe('c b c');
  });

  it('after a change the bar stays if it can', () => {
    const story = 'add a 1, add b 5, SYN 1-4, update a 4, SYN 5-7';
    expect(played('wrr', story), 'The bar was 1, 5 and 4, and stays 4').toBe('b a b b b a b');
  });

  it('a bar above the highest becomes the highest, and stays there', () => {
    const story = 'add a 1, add b 3, SYN 1-4, update b 0, update b 3, SYN 5-7';
    const bars = 'The bar was 2, is 1 while a is alone, and stays 1 when b is back';
    expect(played('wrr', story), bars).toBe('b a b b b a b');
  });

  it('a bar between the steps is moved to one of them', () => {
    const story = 'add a 1, add b 9, SYN 1-6, update a 3, SYN 7-10';
    const bars = 'The bar was 6. With steps of 3 it becomes 7, then 4, then 1';
    expect(played('wrr', story), bars).toBe('b a b b b b b b b a');
  });
});
