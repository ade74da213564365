// @seed 240492879
import { describe } from 'vitest';
import { testClusters } from './groups/clusters.ts';
import { testCommitting } from './groups/committing.ts';
import { testFollowerCommits } from './groups/follower-commits.ts';
import { following } from './groups/following.ts';
import { leading } from './groups/leading.ts';
import { majority } from './groups/majority.ts';
import { peers } from './groups/peers.ts';
import { stories } from './groups/stories.ts';

describe('The majority index', majority);
describe('Following', following);
describe('What a follower commits', testFollowerCommits);
describe('Leading', leading);
describe('Bringing peers up to date', peers);
describe('Committing', () => {
  testCommitting();
  stories();
  testClusters();
});
