import type { Authenticator } from 'course/kit';
import { expect, it } from 'vitest';
import { authenticate } from '#exercise/apiserver/authentication';
import { ending, now, user } from '../world.ts';
import { fails, knows, messageOf, nothing, refuses, silent } from './words.ts';

const unauthorized = 'throws ApiError 401 Unauthorized';

/** Rules 5 to 7. */
export function door(): void {
  const door = (chain: Authenticator[], anonymous = true) =>
    ending(() => authenticate(chain, nothing, anonymous, now));

  it('adds a recognized user to system:authenticated (rule 5)', () => {
    const ann = user('ann', 'dev', 'ops', 'system:authenticated');
    expect(door([knows('ann', 'dev', 'ops')])).toEqual(ann);
    expect(door([knows('ann', 'dev', 'ops')], false), 'with anonymous disabled').toEqual(ann);
    expect(door([() => ann]), 'a user who is already in the group').toEqual(ann);
  });

  it("preserves the user's uid and extra (rule 5)", () => {
    const known = { name: 'ann', uid: 'u9', groups: ['dev'], extra: { a: ['b'] } };
    const knowing = () => known;
    expect(door([knowing])).toEqual({ ...known, groups: ['dev', 'system:authenticated'] });
  });

  it('treats a request with no credentials as system:anonymous (rule 6)', () => {
    const anonymous = user('system:anonymous', 'system:unauthenticated');
    expect(door([silent])).toEqual(anonymous);
    expect(door([]), 'no authenticators').toEqual(anonymous);
  });

  it('responds with 401 to a request with no credentials if anonymous is disabled (rule 6)', () => {
    expect(door([silent], false)).toBe(unauthorized);
  });

  it("doesn't treat a request with an invalid credential as anonymous (rule 7)", () => {
    expect(door([refuses('forged')])).toBe(unauthorized);
    expect(door([refuses('forged'), silent]), 'the next authenticator returns undefined').toBe(
      unauthorized,
    );
    expect(door([refuses('forged')], false), 'with anonymous disabled').toBe(unauthorized);
  });

  it('accepts a request with one valid credential (rules 2 and 5)', () => {
    expect(door([refuses('forged'), knows('ann')])).toEqual(user('ann', 'system:authenticated'));
  });

  it("doesn't reveal the reason for a 401 (rule 7)", () => {
    const attempt = () => authenticate([refuses('expired in May')], nothing, true, now);
    expect(messageOf(attempt)).toBe('Unauthorized');
  });

  it('passes the request and the time to each authenticator (rule 1)', () => {
    const asked: unknown[] = [];
    const noted: Authenticator = ({ headers }, at) => {
      asked.push([headers, at]);
      return undefined;
    };
    authenticate([noted], { headers: { a: ['b'] } }, true, 5);
    expect(asked).toEqual([[{ a: ['b'] }, 5]]);
  });

  it("propagates an error that isn't a CredentialError (rule 7)", () => {
    expect(messageOf(() => authenticate([fails], nothing, true, now))).toBe(
      "the database isn't responding",
    );
  });
}
