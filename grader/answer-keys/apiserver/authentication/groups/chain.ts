import type { User } from 'course/kit';
import { expect, it } from 'vitest';
import { union } from '#exercise/apiserver/authentication';
import { ending, now, user } from '../world.ts';
import { fails, knows, messageOf, refuses, silent, unavailable, wrong } from './words.ts';

/** Rules 1 to 4. */
export function chain(): void {
  it('returns the first user found, without calling the remaining authenticators (rule 1)', () => {
    const asked: string[] = [];
    const noted = (name: string, answer?: User) => () => {
      asked.push(name);
      return answer;
    };
    const chain = [noted('a'), noted('b', user('bob')), noted('c', user('carl'))];
    expect(union(chain, 'x', now)).toEqual(user('bob'));
    expect(asked, 'which authenticators were called').toEqual(['a', 'b']);
  });

  it('moves on when an authenticator returns undefined (rule 2)', () => {
    expect(union([silent, silent, knows('ann')], 'x', now)).toEqual(user('ann'));
  });

  it('moves on when an authenticator throws a CredentialError (rule 2)', () => {
    expect(union([refuses('forged'), knows('ann')], 'x', now)).toEqual(user('ann'));
    expect(union([silent, refuses('a'), refuses('b'), knows('ann')], 'x', now)).toEqual(
      user('ann'),
    );
  });

  it('passes the credential and the time to each authenticator (rule 1)', () => {
    const asked: unknown[] = [];
    const noted = (...question: unknown[]) => {
      asked.push(question.slice(0, 2));
      return undefined;
    };
    union([noted, noted], 'x', 5);
    expect(asked).toEqual([
      ['x', 5],
      ['x', 5],
    ]);
  });

  it('returns undefined if every authenticator does (rule 3)', () => {
    expect(union([silent, silent], 'x', now)).toBeUndefined();
    expect(union([], 'x', now), 'no authenticators').toBeUndefined();
  });

  it('throws a CredentialError if one authenticator does and none recognizes the user (rule 3)', () => {
    expect(ending(() => union([refuses('forged'), silent], 'x', now))).toBe(wrong);
    expect(ending(() => union([silent, refuses('forged')], 'x', now))).toBe(wrong);
    const mute = ending(() => union([refuses(''), silent], 'x', now));
    expect(String(mute), 'an authenticator threw a CredentialError without a message').toMatch(
      /^throws CredentialError/,
    );
  });

  it("includes every authenticator's message in the CredentialError (rule 3)", () => {
    const message = messageOf(() =>
      union([refuses('is forged'), silent, refuses('is old'), refuses('is odd')], 'x', now),
    );
    expect(message).toContain('is forged');
    expect(message).toContain('is old');
    expect(message).toContain('is odd');
  });

  it("immediately propagates an error that isn't a CredentialError (rule 4)", () => {
    const asked: string[] = [];
    const late = () => {
      asked.push('the next');
      return user('ann');
    };
    expect(messageOf(() => union([silent, fails, late], 'x', now))).toBe(
      "the database isn't responding",
    );
    expect(asked, 'called after the error').toEqual([]);
    expect(
      messageOf(() => union([refuses('forged'), fails, late], 'x', now)),
      'an invalid credential, then an unresponsive database',
    ).toBe("the database isn't responding");
    expect(
      ending(() => union([unavailable], 'x', now)),
      "an ApiError isn't a CredentialError",
    ).toBe('throws ApiError 503 ServiceUnavailable');
  });
}
