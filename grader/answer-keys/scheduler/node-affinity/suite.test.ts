// @seed 1150082260
import { describe } from 'vitest';
import { filterNodes } from './groups/filter.ts';
import { refuseMalformedSelectors } from './groups/malformed-selectors.ts';
import { matchOneExpression } from './groups/operators.ts';
import { scoreNodes } from './groups/score.ts';
import { matchTerms } from './groups/terms.ts';

describe('Operators', matchOneExpression);
describe('Terms', matchTerms);
describe('Malformed selectors', refuseMalformedSelectors);
describe('Filter', filterNodes);
describe('Score', scoreNodes);
