import type { User } from 'course/kit';
import { expect, it } from 'vitest';
import { union } from '#exercise/apiserver/authentication';
import { expectOutcome, now, outcomeOf, user } from '../fixtures.ts';
import {
  errorMessageOf,
  fails,
  recognizes,
  rejected,
  rejects,
  silent,
  thrownMessage,
  unavailable,
} from './fake-authenticators.ts';

/** Tests trying a chain of authenticators in order (rules 1 to 4). */
export function testChain(): void {
  it('returns the first user found, without calling the remaining authenticators (rule 1)', () => {
    const calls: string[] = [];
    const noted = (name: string, result?: User) => () => {
      calls.push(name);
      return result;
    };
    const chain = [noted('a'), noted('b', user('bob')), noted('c', user('carl'))];
    const found = union(chain, 'x', now);
    expect(
      found,
      `Rule ${calls.join() === 'a' ? 2 : 1}: The three authenticators return undefined, the user \`bob\` and the user \`carl\`. Compared: the result of union`,
    ).toEqual(user('bob'));
    expect(
      calls,
      'The authenticators are `a`, `b` and `c`, and `b` returns a user. Compared: the authenticators that you called',
    ).toEqual(['a', 'b']);
  });

  it('moves on when an authenticator returns undefined (rule 2)', () => {
    expect(union([silent, silent, recognizes('ann')], 'x', now)).toEqual(user('ann'));
  });

  it('moves on when an authenticator throws a CredentialError (rule 2)', () => {
    for (const earlier of [[rejects('forged')], [silent, rejects('a'), rejects('b')]])
      expectOutcome(
        outcomeOf(() => union([...earlier, recognizes('ann')], 'x', now)),
        'An earlier authenticator throws a CredentialError, but the last one recognizes ann.',
      ).toEqual(user('ann'));
  });

  it('returns undefined if every authenticator does (rule 3)', () => {
    expectOutcome(
      outcomeOf(() => union([silent, silent], 'x', now)),
      'Both authenticators return undefined, and neither throws.',
    ).toBeUndefined();
    expect(union([], 'x', now), 'There are no authenticators').toBeUndefined();
  });

  it('passes the credential and the time to each authenticator (rule 1)', () => {
    const calls: unknown[] = [];
    const noted = (...args: unknown[]) => {
      calls.push(args.slice(0, 2));
      return undefined;
    };
    union([noted, noted], 'x', 5);
    expect(calls, 'Compared: the arguments that each authenticator received').toEqual([
      ['x', 5],
      ['x', 5],
    ]);
  });

  it('throws a CredentialError if one authenticator does and none recognizes the user (rule 3)', () => {
    expectOutcome(
      outcomeOf(() => union([rejects('forged'), silent], 'x', now)),
      'One authenticator throws a CredentialError, and the other returns undefined.',
    ).toBe(rejected);
    expectOutcome(
      outcomeOf(() => union([silent, rejects('forged')], 'x', now)),
      'One authenticator throws a CredentialError, and the other returns undefined.',
    ).toBe(rejected);
    const outcome = outcomeOf(() => union([rejects(''), silent], 'x', now));
    expectOutcome(
      String(outcome),
      'An authenticator throws a CredentialError whose message is empty.',
    ).toMatch(/^throws CredentialError/);
  });

  it("includes every authenticator's message in the CredentialError (rule 3)", () => {
    const message = errorMessageOf(() =>
      union([rejects('is forged'), silent, rejects('is old'), rejects('is odd')], 'x', now),
    );
    const note = `Three authenticators throw a CredentialError, with the messages "is forged", "is old" and "is odd". Your message must contain all three. ${thrownMessage}`;
    expect(message, note).toContain('is forged');
    expect(message, note).toContain('is old');
    expect(message, note).toContain('is odd');
  });

  it("immediately propagates an error that isn't a CredentialError (rule 4)", () => {
    const calls: string[] = [];
    const late = () => {
      calls.push('late');
      return user('ann');
    };
    expect(
      errorMessageOf(() => union([silent, fails, late], 'x', now)),
      `The second authenticator throws a RangeError. ${thrownMessage}`,
    ).toBe("the database isn't responding");
    expect(
      calls,
      'The second authenticator throws a RangeError. Compared: the authenticators that you called after it',
    ).toEqual([]);
    expect(
      errorMessageOf(() => union([rejects('forged'), fails, late], 'x', now)),
      `The first authenticator throws a CredentialError, and the second a RangeError. ${thrownMessage}`,
    ).toBe("the database isn't responding");
    expectOutcome(
      outcomeOf(() => union([unavailable], 'x', now)),
      "The authenticator throws an ApiError, which isn't a CredentialError.",
    ).toBe('throws ApiError 503 ServiceUnavailable');
  });
}
