// @seed 644068262
import { describe } from 'vitest';
import { checkAgain } from './groups/again.ts';
import { checkChecks } from './groups/checks.ts';
import { checkOrder } from './groups/order.ts';
import { checkSilence } from './groups/silence.ts';

describe('Mutating plugins', checkOrder);
describe('Reinvocation', checkAgain);
describe('Validating plugins', checkChecks);
describe('Failure policy and dry runs', checkSilence);
