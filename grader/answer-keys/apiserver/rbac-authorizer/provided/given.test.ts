import { describe } from 'vitest';
import { testRandomRules } from './any-rules.ts';
import { testPaths } from './paths.ts';
import { testReasons } from './reasons.ts';
import { testEscalation, testRulesFor } from './rights.ts';

// Tests the code that the stub provides. The hidden suite covers only what learners write.
describe('Non-resource paths', testPaths);
describe('Reasons', testReasons);
describe("Listing a user's rules", testRulesFor);
describe('Escalation prevention', testEscalation);
describe('Random rules', testRandomRules);
