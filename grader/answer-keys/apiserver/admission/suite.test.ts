// @seed 644068262
import { describe } from 'vitest';
import { testFailurePolicy } from './groups/failure-policy.ts';
import { testMutatingPlugins } from './groups/mutating-plugins.ts';
import { testRandomChains } from './groups/random-chains.ts';
import { testReinvocation } from './groups/reinvocation.ts';
import { testValidatingPlugins } from './groups/validating-plugins.ts';

describe('Mutating plugins', testMutatingPlugins);
describe('Reinvocation', () => {
  testReinvocation();
  testRandomChains();
});
describe('Validating plugins', testValidatingPlugins);
describe('Failure policy and dry runs', testFailurePolicy);
