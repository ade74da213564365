import { describe } from 'vitest';
import { anyRules } from './any-rules.ts';
import { paths } from './paths.ts';
import { reasons } from './reasons.ts';
import { granting, whatMayIDo } from './rights.ts';

// What the stub gives. Its suite tests only what learners write.
describe('Paths', paths);
describe('Reasons', reasons);
describe('What may I do', whatMayIDo);
describe('Granting', granting);
describe('Any rules', anyRules);
