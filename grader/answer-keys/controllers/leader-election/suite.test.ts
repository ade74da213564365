// @seed 151002
// The tests are mostly scripts. A Replica checks every call against lease-rules.ts and
// leader-rules.ts, so a failure names the first broken rule instead of its consequences.
import { describe } from 'vitest';
import { testAcquireAndRenew } from './groups/acquire-and-renew.ts';
import { testFaultTolerance } from './groups/fault-tolerance.ts';
import { testLead } from './groups/lead.ts';
import { testRelease } from './groups/release.ts';
import { testTakeOver } from './groups/take-over.ts';

describe('Acquire and renew', testAcquireAndRenew);
describe('Take over', testTakeOver);
describe('Lead', testLead);
describe('Release', testRelease);
describe('Fault tolerance', testFaultTolerance);
