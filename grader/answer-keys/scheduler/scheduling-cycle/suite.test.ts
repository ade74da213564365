// @seed 672797745
import { describe } from 'vitest';
import { testBinding } from './groups/binding.ts';
import { testFailedAttempts } from './groups/failed-attempts.ts';
import { testFilter } from './groups/filter.ts';
import { testOneAttempt } from './groups/one-attempt.ts';
import { testRandomScenarios } from './groups/random-scenarios.ts';
import { testRejectedBindings } from './groups/rejected-bindings.ts';
import { testScoreAndPick } from './groups/score-and-pick.ts';

describe('Filter', testFilter);
describe('Score and pick', testScoreAndPick);
describe('One attempt', testOneAttempt);
describe('Failed attempts', testFailedAttempts);
describe('Binding', testBinding);
describe('Rejected bindings', () => {
  testRejectedBindings();
  testRandomScenarios();
});
