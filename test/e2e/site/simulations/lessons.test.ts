// Plays the start of each lesson's simulation.
import { expect, it } from 'vitest';
import { defineSample } from '../../../support/nightly.ts';
import { describeInBrowsers } from '../in-browsers.ts';
import {
  course,
  lessonSteps,
  narrate,
  openSimulation,
  readNarration,
  stepThrough,
} from './drive-player.ts';

const lessons = course.lessons.flatMap(({ id, blocks }) =>
  blocks.flatMap((block) => (block.type === 'simulation' ? [{ id, simulation: block.name }] : [])),
);
/** One lesson for each kind of picture: panels, the Raft ring and a cluster. The rest run nightly. */
const tierOf = defineSample(
  lessons.map(({ id }) => id),
  ['etcd/revisions', 'etcd/raft-elections', 'controllers/replicasets'],
);

describeInBrowsers((context) => {
  for (const { id, simulation } of lessons) {
    it(`${id} plays ${simulation} as Node does`, tierOf(id), async () => {
      const visitor = await openSimulation(context, `lessons/${id}/`);
      await stepThrough(visitor, lessonSteps);
      expect(await readNarration(visitor)).toEqual(narrate(simulation, lessonSteps));
    });
  }
});
