// @seed 644068262
import { describe } from 'vitest';
import { testReinvocation } from './groups/again.ts';
import { testValidatingPlugins } from './groups/checks.ts';
import { testMutatingPlugins } from './groups/order.ts';
import { testFailurePolicy } from './groups/silence.ts';

describe('Mutating plugins', testMutatingPlugins);
describe('Reinvocation', testReinvocation);
describe('Validating plugins', testValidatingPlugins);
describe('Failure policy and dry runs', testFailurePolicy);
