// @seed 1890619049
import { describe } from 'vitest';
import { testCordonedNodes } from './groups/cordoned-nodes.ts';
import { testFilter } from './groups/filter.ts';
import { testScore } from './groups/score.ts';
import { testTolerations } from './groups/tolerations.ts';

describe('One toleration, one taint', testTolerations);
describe('Filter', testFilter);
describe('Cordoned nodes', testCordonedNodes);
describe('Score', testScore);
