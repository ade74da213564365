// @seed 1890619049
import { describe } from 'vitest';
import { checkCordonedNodes } from './groups/cordoned-nodes.ts';
import { checkFilter } from './groups/filter.ts';
import { checkScore } from './groups/score.ts';
import { checkTolerations } from './groups/tolerations.ts';

describe('One toleration, one taint', checkTolerations);
describe('Filter', checkFilter);
describe('Cordoned nodes', checkCordonedNodes);
describe('Score', checkScore);
