// @seed 672797745
import { describe } from 'vitest';
import { checkBinding } from './groups/binding.ts';
import { checkFailedAttempts } from './groups/failed-attempts.ts';
import { checkFilter } from './groups/filter.ts';
import { checkOneAttempt } from './groups/one-attempt.ts';
import { checkRandomStories } from './groups/random-stories.ts';
import { checkRefusedBindings } from './groups/refused-bindings.ts';
import { checkScoreAndPick } from './groups/score-and-pick.ts';

describe('Filter', checkFilter);
describe('Score and pick', checkScoreAndPick);
describe('One attempt', checkOneAttempt);
describe('Failed attempts', checkFailedAttempts);
describe('Binding', checkBinding);
describe('Rejected bindings', () => {
  checkRefusedBindings();
  checkRandomStories();
});
