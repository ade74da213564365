// @seed 240492879
import { describe } from 'vitest';
import { clusters } from './groups/clusters.ts';
import { committing } from './groups/committing.ts';
import { followerCommits } from './groups/follower-commits.ts';
import { following } from './groups/following.ts';
import { leading } from './groups/leading.ts';
import { majority } from './groups/majority.ts';
import { peers } from './groups/peers.ts';
import { stories } from './groups/stories.ts';

describe('The majority index', majority);
describe('Following', following);
describe('What a follower commits', followerCommits);
describe('Leading', leading);
describe('Bringing peers up to date', peers);
describe('Committing', () => {
  committing();
  stories();
  clusters();
});
