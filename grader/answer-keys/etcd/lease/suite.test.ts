// The groups run in the order of the brief.
// @seed 2138316544
import { describe } from 'vitest';
import { testExpired, testKeepAlive } from './groups/expiry.ts';
import { testGrant } from './groups/grant-leases.ts';
import { testPromote } from './groups/leader-change.ts';
import { testDelete, testPut } from './groups/put-with-lease.ts';
import { testRandomLessorCalls, testRandomStoreCalls } from './groups/random-histories.ts';
import { testAttach, testRevoke } from './groups/revoke-leases.ts';
import { testScenarios } from './groups/scenarios.ts';
import { testWrite } from './groups/writes.ts';

describe('Granting', testGrant);
describe('Revoking', () => {
  testRevoke();
  testAttach();
});
describe('Expiring', () => {
  testExpired();
  testKeepAlive();
  testPromote();
  testRandomLessorCalls();
});
describe('Putting with a lease', () => {
  testPut();
  testDelete();
  testWrite();
  testRandomStoreCalls();
  testScenarios();
});
