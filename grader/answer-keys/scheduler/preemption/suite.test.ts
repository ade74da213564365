// @seed 1175856329
import { describe } from 'vitest';
import { testNodeChoice } from './groups/choice.ts';
import { testEligibility } from './groups/permission.ts';
import { testProtection } from './groups/protection.ts';
import { testVictims } from './groups/victims.ts';

describe('Eligibility', testEligibility);
describe('Protected Pods', testProtection);
describe('Victims', testVictims);
describe('Choosing the node', testNodeChoice);
