// @seed 1340381
import { describe } from 'vitest';
import { testBacktracking } from './groups/backtracking.ts';
import { testConstraints } from './groups/constraints.ts';
import { testCounts } from './groups/counts.ts';
import { testFreeDevices } from './groups/free-devices.ts';
import { testImpossibleClaims } from './groups/impossible-claims.ts';
import { testSelectors } from './groups/selectors.ts';

describe('Free devices', testFreeDevices);
describe('Selectors', testSelectors);
describe('Constraints', testConstraints);
describe('Counts', testCounts);
describe('Backtracking', testBacktracking);
describe('Impossible claims', testImpossibleClaims);
