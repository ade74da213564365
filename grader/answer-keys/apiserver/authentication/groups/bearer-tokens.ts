import { type Authenticator, CredentialError } from 'course/kit';
import { expect, it } from 'vitest';
import { authenticateBearer } from '#exercise/apiserver/authentication';
import { now, outcomeOf, user } from '../fixtures.ts';
import { errorMessageOf, fails, recognizes, rejected, silent } from './fake-authenticators.ts';

/** Tests reading a bearer token from the Authorization header (rules 8 to 10). */
export function testBearerTokens(): void {
  /**
   * Creates an authenticator that accepts the token `good`, rejects `bad` and records the tokens it
   * receives.
   */
  function createTokenAuthenticator() {
    const received: string[] = [];
    const one: Authenticator<string> = (text) => {
      received.push(text);
      if (text === 'bad') throw new CredentialError('a bad token');
      return text === 'good' ? user('ann') : undefined;
    };
    return { one, received };
  }

  function authenticateHeader(...values: string[]) {
    const { one, received } = createTokenAuthenticator();
    const headers = values.length > 0 ? { authorization: values } : {};
    return {
      answer: outcomeOf(() => authenticateBearer([one], { headers }, now)),
      tokensAsked: received,
    };
  }

  it('reads the token after the word Bearer (rule 8)', () => {
    expect(authenticateHeader('Bearer good')).toEqual({
      answer: user('ann'),
      tokensAsked: ['good'],
    });
  });

  it('ignores the case of the word Bearer, but not of the token (rule 8)', () => {
    for (const header of ['bearer good', 'BEARER good', 'bEaReR good'])
      expect(authenticateHeader(header).answer, header).toEqual(user('ann'));
    expect(authenticateHeader('Bearer GOOD')).toEqual({ answer: rejected, tokensAsked: ['GOOD'] });
  });

  it("uses only the header's first value (rule 8)", () => {
    expect(authenticateHeader('Bearer good', 'Bearer bad').answer).toEqual(user('ann'));
    expect(authenticateHeader('Basic YTpi', 'Bearer good').answer).toBeUndefined();
    expect(authenticateHeader('Bearer', 'good').answer).toBeUndefined();
  });

  it('passes the whole token to the authenticators (rule 10)', () => {
    for (const text of ['good2', 'good~x', 'good==', 'good.'.repeat(800)])
      expect(authenticateHeader(`Bearer ${text}`), text.slice(0, 10)).toEqual({
        answer: rejected,
        tokensAsked: [text],
      });
  });

  it('returns undefined if the header is missing (rule 9)', () => {
    expect(authenticateHeader()).toEqual({ answer: undefined, tokensAsked: [] });
  });

  it('returns undefined for a different scheme (rule 9)', () => {
    for (const header of ['Basic YTpi', 'bear good', 'Forbearer good', 'Bearer: good', 'good', ''])
      expect(authenticateHeader(header), JSON.stringify(header)).toEqual({
        answer: undefined,
        tokensAsked: [],
      });
  });

  it('returns undefined for a missing or empty token (rule 9)', () => {
    for (const header of ['Bearer', 'Bearer '])
      expect(authenticateHeader(header), JSON.stringify(header)).toEqual({
        answer: undefined,
        tokensAsked: [],
      });
  });

  it('rejects a token that no authenticator recognizes (rule 10)', () => {
    expect(authenticateHeader('Bearer nonsense')).toEqual({
      answer: rejected,
      tokensAsked: ['nonsense'],
    });
    const headers = { authorization: ['Bearer good'] };
    expect(
      outcomeOf(() => authenticateBearer([], { headers }, now)),
      'no authenticators',
    ).toBe(rejected);
  });

  it('rejects an invalid token unless a later authenticator recognizes it (rule 10)', () => {
    const headers = { authorization: ['Bearer bad'] };
    const { one } = createTokenAuthenticator();
    expect(outcomeOf(() => authenticateBearer([one, silent], { headers }, now))).toBe(rejected);
    const next = authenticateBearer([one, recognizes('bob')], { headers }, now);
    expect(next, 'the second recognizes it').toEqual(user('bob'));
  });

  it('passes the time to the authenticators and propagates other errors (rule 10)', () => {
    const headers = { authorization: ['Bearer good'] };
    const clock: Authenticator<string> = (_, at) => user(`it is ${at}`);
    expect(authenticateBearer([clock], { headers }, 5)).toEqual(user('it is 5'));
    const failing = () => authenticateBearer([fails], { headers }, now);
    expect(errorMessageOf(failing)).toBe("the database isn't responding");
  });
}
