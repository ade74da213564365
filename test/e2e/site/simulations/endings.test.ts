// Plays the story to its last frame, and one other simulation to the length limit.
import { expect, it } from 'vitest';
import { nightly } from '../../../support/nightly.ts';
import { describeInBrowsers } from '../in-browsers.ts';
import {
  click,
  maxSteps,
  narrate,
  openSimulation,
  read,
  readNarration,
  stepThrough,
} from './drive-player.ts';

describeInBrowsers((context) => {
  for (const [id, simulation, options] of [
    ['course/the-whole', 'course/story', nightly],
    ['apiserver/requests', 'apiserver/request-info', { ...nightly, timeout: 1_200_000 }],
  ] as const) {
    it(`steps ${simulation} to its end`, options, async () => {
      const visitor = await openSimulation(context, `lessons/${id}/`);
      await stepThrough(visitor, maxSteps);
      expect(await read(visitor, 'now')).toContain('reset to start over');
      await click(visitor, 'Reset', 'Step');
      expect(await readNarration(visitor)).toEqual(narrate(simulation, 1));
    });
  }
});
