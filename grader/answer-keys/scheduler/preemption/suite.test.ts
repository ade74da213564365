// @seed 1175856329
import { describe } from 'vitest';
import { checkChoice } from './groups/choice.ts';
import { checkPermission } from './groups/permission.ts';
import { checkProtection } from './groups/protection.ts';
import { checkVictims } from './groups/victims.ts';

describe('Eligibility', checkPermission);
describe('Protected Pods', checkProtection);
describe('Victims', checkVictims);
describe('Choosing the node', checkChoice);
