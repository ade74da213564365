// @seed 1175856329
import { describe } from 'vitest';
import { testEligibility } from './groups/eligibility.ts';
import { testNodeChoice } from './groups/node-choice.ts';
import { testProtection } from './groups/protection.ts';
import { testVictims } from './groups/victims.ts';

describe('Eligibility', testEligibility);
describe('Protected Pods', testProtection);
describe('Victims', testVictims);
describe('Choosing the node', testNodeChoice);
