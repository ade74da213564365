// The groups of the suite, in the order of the brief.
// @seed 2138316544
import { describe } from 'vitest';
import { checkLessorCalls, checkStoreCalls } from './groups/follow-any-history.ts';
import { checkGrant, checkTimeToLive } from './groups/grant-leases.ts';
import { checkDelete, checkPut, checkWrite } from './groups/put-with-lease.ts';
import { checkAttach, checkRevoke } from './groups/revoke-leases.ts';
import { checkExpired, checkKeepAlive, checkPromote } from './groups/run-out.ts';
import { checkStories } from './groups/tell-stories.ts';

describe('Granting', () => {
  checkGrant();
  checkTimeToLive();
});
describe('Revoking', () => {
  checkRevoke();
  checkAttach();
});
describe('Expiring', () => {
  checkExpired();
  checkKeepAlive();
  checkPromote();
  checkLessorCalls();
});
describe('Putting with a lease', () => {
  checkPut();
  checkDelete();
  checkWrite();
  checkStoreCalls();
  checkStories();
});
