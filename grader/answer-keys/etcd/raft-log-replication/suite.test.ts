// @seed 240492879
import { describe } from 'vitest';
import { testClusters } from './groups/clusters.ts';
import { testCommitting } from './groups/committing.ts';
import { testFollowerCommits } from './groups/follower-commits.ts';
import { testFollowing } from './groups/following.ts';
import { testLeading } from './groups/leading.ts';
import { testMajority } from './groups/majority.ts';
import { testPeerProgress } from './groups/peers.ts';
import { testScenarios } from './groups/scenarios.ts';

describe('The majority index', testMajority);
describe('Following', testFollowing);
describe('What a follower commits', testFollowerCommits);
describe('Leading', testLeading);
describe('Bringing peers up to date', testPeerProgress);
describe('Committing', () => {
  testCommitting();
  testScenarios();
  testClusters();
});
