// @seed 1150082260
import { describe } from 'vitest';
import { testFilter } from './groups/filter.ts';
import { testMalformedSelectors } from './groups/malformed-selectors.ts';
import { testOperators } from './groups/operators.ts';
import { testScore } from './groups/score.ts';
import { testTerms } from './groups/terms.ts';

describe('Operators', testOperators);
describe('Terms', testTerms);
describe('Malformed selectors', testMalformedSelectors);
describe('Filter', testFilter);
describe('Score', testScore);
