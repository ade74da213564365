// @seed 1994327796
import { describe } from 'vitest';
import { testClusters } from './groups/clusters.ts';
import { testElectionTimeout } from './groups/election-timeout.ts';
import { testLeading } from './groups/leading.ts';
import { testScenarios } from './groups/scenarios.ts';
import { testTerms } from './groups/terms.ts';
import { testVotes } from './groups/votes.ts';
import { testWinning } from './groups/winning.ts';

describe('Waiting for a leader', testElectionTimeout);
describe('Votes', testVotes);
describe('Winning', testWinning);
describe('Leading and following', testLeading);
describe('Terms', () => {
  testTerms();
  testScenarios();
  testClusters();
});
