import type { Authenticator } from 'course/kit';
import { expect, it } from 'vitest';
import { authenticate } from '#exercise/apiserver/authentication';
import { expectOutcome, now, outcomeOf, user } from '../fixtures.ts';
import {
  errorMessageOf,
  fails,
  noCredentials,
  recognizes,
  rejects,
  silent,
  thrownMessage,
} from './fake-authenticators.ts';

const unauthorized = 'throws ApiError 401 Unauthorized';

/** Tests when a request is authenticated, anonymous or rejected with a 401 (rules 5 to 7). */
export function testAnonymous(): void {
  const authenticateWith = (chain: Authenticator[], anonymous = true) =>
    outcomeOf(() => authenticate(chain, noCredentials, anonymous, now));

  it('adds a recognized user to system:authenticated (rule 5)', () => {
    const ann = user('ann', 'dev', 'ops', 'system:authenticated');
    expectOutcome(authenticateWith([recognizes('ann', 'dev', 'ops')])).toEqual(ann);
    expectOutcome(
      authenticateWith([recognizes('ann', 'dev', 'ops')], false),
      'anonymous is false.',
    ).toEqual(ann);
    expectOutcome(
      authenticateWith([() => ann]),
      'The user is already in system:authenticated.',
    ).toEqual(ann);
  });

  it("preserves the user's uid and extra (rule 5)", () => {
    const known = { name: 'ann', uid: 'u9', groups: ['dev'], extra: { a: ['b'] } };
    const knowing = () => known;
    expectOutcome(authenticateWith([knowing])).toEqual({
      ...known,
      groups: ['dev', 'system:authenticated'],
    });
  });

  it('treats a request with no credentials as system:anonymous (rule 6)', () => {
    const anonymous = user('system:anonymous', 'system:unauthenticated');
    expectOutcome(authenticateWith([silent])).toEqual(anonymous);
    expectOutcome(authenticateWith([]), 'There are no authenticators.').toEqual(anonymous);
  });

  it('responds with 401 to a request with no credentials if anonymous is disabled (rule 6)', () => {
    expectOutcome(
      authenticateWith([silent], false),
      'The authenticator returns undefined, and anonymous is false.',
    ).toBe(unauthorized);
  });

  it("doesn't treat a request with an invalid credential as anonymous (rule 7)", () => {
    expectOutcome(
      authenticateWith([rejects('forged')]),
      'The authenticator throws a CredentialError, and anonymous is true.',
    ).toBe(unauthorized);
    expectOutcome(
      authenticateWith([rejects('forged'), silent]),
      'The first authenticator throws a CredentialError, and the second returns undefined.',
    ).toBe(unauthorized);
    expectOutcome(
      authenticateWith([rejects('forged')], false),
      'The authenticator throws a CredentialError, and anonymous is false.',
    ).toBe(unauthorized);
  });

  it('accepts a request with one valid credential (rules 2 and 5)', () => {
    expectOutcome(
      authenticateWith([rejects('forged'), recognizes('ann')]),
      'The first authenticator throws a CredentialError, but the second recognizes ann.',
    ).toEqual(user('ann', 'system:authenticated'));
  });

  it("doesn't reveal the reason for a 401 (rule 7)", () => {
    const attempt = () => authenticate([rejects('expired in May')], noCredentials, true, now);
    expect(
      errorMessageOf(attempt),
      `The authenticator throws a CredentialError with the message "expired in May". ${thrownMessage}`,
    ).toBe('Unauthorized');
  });

  it('passes the request and the time to each authenticator (rule 1)', () => {
    const calls: unknown[] = [];
    const noted: Authenticator = ({ headers }, at) => {
      calls.push({ headers, now: at });
      return undefined;
    };
    authenticate([noted], { headers: { a: ['b'] } }, true, 5);
    expect(calls, 'Compared: what the authenticator received in each call').toEqual([
      { headers: { a: ['b'] }, now: 5 },
    ]);
  });

  it("propagates an error that isn't a CredentialError (rule 7)", () => {
    expect(
      errorMessageOf(() => authenticate([fails], noCredentials, true, now)),
      `The authenticator throws a RangeError. ${thrownMessage}`,
    ).toBe("the database isn't responding");
  });
}
