// @seed 3866
import { describe } from 'vitest';
import { testNoEndpoints, testVerdictMap } from './groups/full-sync.ts';
import { testLoadBalancing } from './groups/load-balancing.ts';
import { testCorrectUpdates, testSmallUpdates } from './groups/partial-sync.ts';

describe('Load balancing', testLoadBalancing);
describe('The verdict map', testVerdictMap);
describe('No endpoints', testNoEndpoints);
describe('Correct updates', testCorrectUpdates);
describe('Small updates', testSmallUpdates);
