import { type Authenticator, CredentialError } from 'course/kit';
import { expect, it } from 'vitest';
import { authenticateBearer } from '#exercise/apiserver/authentication';
import { expectOutcome, now, outcomeOf, user } from '../fixtures.ts';
import {
  errorMessageOf,
  fails,
  recognizes,
  rejected,
  silent,
  thrownMessage,
} from './fake-authenticators.ts';

/** Tests reading a bearer token from the Authorization header (rules 8 to 10). */
export function testBearerTokens(): void {
  /**
   * Creates an authenticator that accepts the token `good`, rejects `bad` and records the tokens it
   * receives.
   */
  function createTokenAuthenticator() {
    const received: string[] = [];
    const checkToken: Authenticator<string> = (text) => {
      received.push(text);
      if (text === 'bad') throw new CredentialError('a bad token');
      return text === 'good' ? user('ann') : undefined;
    };
    return { checkToken, received };
  }

  /** Checks the outcome for these header values and, optionally, which tokens were passed on. */
  function expectHeader(values: string[], expected: unknown, tokens?: string[]): void {
    const { checkToken, received } = createTokenAuthenticator();
    const headers = values.length > 0 ? { authorization: values } : {};
    const outcome = outcomeOf(() => authenticateBearer([checkToken], { headers }, now));
    if (tokens)
      expect(received, 'Compared: the tokens that you passed to the authenticator').toEqual(tokens);
    const rule = tokens?.length ? 'Rule 10: ' : '';
    expectOutcome(outcome, `${rule}The authenticator recognizes only the token "good".`).toEqual(
      expected,
    );
  }

  it('reads the token after the word Bearer (rule 8)', () => {
    expectHeader(['Bearer good'], user('ann'), ['good']);
  });

  it('rejects a token that no authenticator recognizes (rule 10)', () => {
    expectHeader(['Bearer nonsense'], rejected, ['nonsense']);
    const headers = { authorization: ['Bearer good'] };
    expectOutcome(
      outcomeOf(() => authenticateBearer([], { headers }, now)),
      'There are no authenticators, so none recognizes the token.',
    ).toBe(rejected);
  });

  it('passes the whole token to the authenticators (rule 10)', () => {
    for (const text of ['good2', 'good~x', 'good==', 'good.'.repeat(800)])
      expectHeader([`Bearer ${text}`], rejected, [text]);
  });

  it('returns undefined if the header is missing (rule 9)', () => {
    expectHeader([], undefined, []);
  });

  it('returns undefined for a different scheme (rule 9)', () => {
    for (const header of ['Basic YTpi', 'bear good', 'Forbearer good', 'Bearer: good', 'good', ''])
      expectHeader([header], undefined, []);
  });

  it('returns undefined for a missing or empty token (rule 9)', () => {
    for (const header of ['Bearer', 'Bearer ']) expectHeader([header], undefined, []);
  });

  it("uses only the header's first value (rule 8)", () => {
    expectHeader(['Bearer good', 'Bearer bad'], user('ann'));
    expectHeader(['Basic YTpi', 'Bearer good'], undefined);
    expectHeader(['Bearer', 'good'], undefined);
  });

  it('ignores the case of the word Bearer, but not of the token (rule 8)', () => {
    for (const header of ['bearer good', 'BEARER good', 'bEaReR good'])
      expectHeader([header], user('ann'));
    expectHeader(['Bearer GOOD'], rejected, ['GOOD']);
  });

  it('rejects an invalid token unless a later authenticator recognizes it (rule 10)', () => {
    const headers = { authorization: ['Bearer bad'] };
    const { checkToken } = createTokenAuthenticator();
    expectOutcome(outcomeOf(() => authenticateBearer([checkToken, silent], { headers }, now))).toBe(
      rejected,
    );
    const next = outcomeOf(() =>
      authenticateBearer([checkToken, recognizes('bob')], { headers }, now),
    );
    expectOutcome(
      next,
      'The first authenticator rejects the token, but the second recognizes it.',
    ).toEqual(user('bob'));
  });

  it('passes the time to the authenticators and propagates other errors (rule 10)', () => {
    const headers = { authorization: ['Bearer good'] };
    const clock: Authenticator<string> = (_, at) => user(`it is ${at}`);
    expect(
      authenticateBearer([clock], { headers }, 5),
      "The authenticator puts the `now` that it receives in the user's name",
    ).toEqual(user('it is 5'));
    const failing = () => authenticateBearer([fails], { headers }, now);
    expect(
      errorMessageOf(failing),
      `Rules 10 and 4: The authenticator throws a RangeError. ${thrownMessage}`,
    ).toBe("the database isn't responding");
  });
}
