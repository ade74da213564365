import { expect, it } from 'vitest';
import { courseVersion } from '../../../grader/index.ts';
import { outdatedClusterError } from './outdated-cluster.ts';

it('names both versions, and says how to restart the cluster', () => {
  const { message, fix } = outdatedClusterError({ courseVersion: '0.1.0' });
  expect(message).toContain(`course version 0.1.0, but you're running ${courseVersion},`);
  expect(fix).toContain('npx course cluster down && npx course cluster up');
});

it('blames the build if both have the same version', () => {
  expect(outdatedClusterError({ courseVersion }).message).toContain('another build of the course');
});

it("doesn't promise that a throwaway cluster keeps its objects", () => {
  expect(outdatedClusterError({ courseVersion, goal: 'town-hall' }).fix).toBe(
    'To start the goal again, run: npx course cluster goal town-hall',
  );
});
