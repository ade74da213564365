// Reaching the length limit is slow in a browser, so most simulations only do it in Node.
import { expect, it } from 'vitest';
import { nightly } from '../../../support/nightly.ts';
import { course, maxSteps, narrate } from './drive-player.ts';

for (const id of course.simulations.keys())
  it(`${id} runs to its end in Node`, nightly, () => {
    expect(narrate(id, maxSteps)).not.toContain('');
  });
