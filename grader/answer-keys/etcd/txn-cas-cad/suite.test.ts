// @seed 756611225
import { describe } from 'vitest';
import { testClaims } from './groups/claims.ts';
import { testCompareAndSwap } from './groups/compare-and-swap.ts';
import { testLockQueue } from './groups/lock-queue.ts';
import { testRevisionChecks } from './groups/revision-checks.ts';
import { testTransactions } from './groups/transactions.ts';
import { testUpdate } from './groups/update.ts';

describe('Transactions', () => {
  testTransactions();
  testRevisionChecks();
});
describe('Conditional writes', testCompareAndSwap);
describe('Read-modify-write', testUpdate);
describe('Acquiring a lock', testLockQueue);
describe('Using and releasing a lock', testClaims);
