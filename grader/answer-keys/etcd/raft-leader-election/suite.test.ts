// @seed 1994327796
import { describe } from 'vitest';
import { clusters } from './groups/clusters.ts';
import { leading } from './groups/leading.ts';
import { stories } from './groups/stories.ts';
import { terms } from './groups/terms.ts';
import { votes } from './groups/votes.ts';
import { waiting } from './groups/waiting.ts';
import { winning } from './groups/winning.ts';

describe('Waiting for a leader', waiting);
describe('Votes', votes);
describe('Winning', winning);
describe('Leading and following', leading);
describe('Terms', () => {
  terms();
  stories();
  clusters();
});
