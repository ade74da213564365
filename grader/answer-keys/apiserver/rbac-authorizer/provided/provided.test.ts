import { describe } from 'vitest';
import { testPaths } from './paths.ts';
import { testEscalation, testRulesFor } from './permissions.ts';
import { testRandomRules } from './random-rules.ts';
import { testReasons } from './reasons.ts';

// Tests the code that the stub provides. The hidden suite covers only what learners write.
describe('Non-resource paths', testPaths);
describe('Reasons', testReasons);
describe("Listing a user's rules", testRulesFor);
describe('Escalation prevention', testEscalation);
describe('Random rules', testRandomRules);
