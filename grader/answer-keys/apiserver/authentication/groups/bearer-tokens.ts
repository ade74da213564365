import { type Authenticator, CredentialError } from 'course/kit';
import { expect, it } from 'vitest';
import { authenticateBearer } from '#exercise/apiserver/authentication';
import { ending, now, user } from '../world.ts';
import { fails, knows, messageOf, silent, wrong } from './words.ts';

/** Rules 8 to 10. */
export function bearerTokens(): void {
  /** Knows the token `good`, finds `bad` wrong, and notes what it was asked. */
  function tokens() {
    const asked: string[] = [];
    const one: Authenticator<string> = (text) => {
      asked.push(text);
      if (text === 'bad') throw new CredentialError('a bad token');
      return text === 'good' ? user('ann') : undefined;
    };
    return { one, asked };
  }

  function bearer(...values: string[]) {
    const { one, asked } = tokens();
    const headers = values.length > 0 ? { authorization: values } : {};
    return {
      answer: ending(() => authenticateBearer([one], { headers }, now)),
      tokensAsked: asked,
    };
  }

  it('reads the token after the word Bearer (rule 8)', () => {
    expect(bearer('Bearer good')).toEqual({ answer: user('ann'), tokensAsked: ['good'] });
  });

  it('ignores the case of the word Bearer, but not of the token (rule 8)', () => {
    for (const header of ['bearer good', 'BEARER good', 'bEaReR good'])
      expect(bearer(header).answer, header).toEqual(user('ann'));
    expect(bearer('Bearer GOOD')).toEqual({ answer: wrong, tokensAsked: ['GOOD'] });
  });

  it("uses only the header's first value (rule 8)", () => {
    expect(bearer('Bearer good', 'Bearer bad').answer).toEqual(user('ann'));
    expect(bearer('Basic YTpi', 'Bearer good').answer).toBeUndefined();
    expect(bearer('Bearer', 'good').answer).toBeUndefined();
  });

  it('passes the whole token to the authenticators (rule 10)', () => {
    for (const text of ['good2', 'good~x', 'good==', 'good.'.repeat(800)])
      expect(bearer(`Bearer ${text}`), text.slice(0, 10)).toEqual({
        answer: wrong,
        tokensAsked: [text],
      });
  });

  it('returns undefined if the header is missing (rule 9)', () => {
    expect(bearer()).toEqual({ answer: undefined, tokensAsked: [] });
  });

  it('returns undefined for a different scheme (rule 9)', () => {
    for (const header of ['Basic YTpi', 'bear good', 'Forbearer good', 'Bearer: good', 'good', ''])
      expect(bearer(header), JSON.stringify(header)).toEqual({
        answer: undefined,
        tokensAsked: [],
      });
  });

  it('returns undefined for a missing or empty token (rule 9)', () => {
    for (const header of ['Bearer', 'Bearer '])
      expect(bearer(header), JSON.stringify(header)).toEqual({
        answer: undefined,
        tokensAsked: [],
      });
  });

  it('rejects a token that no authenticator recognizes (rule 10)', () => {
    expect(bearer('Bearer nonsense')).toEqual({ answer: wrong, tokensAsked: ['nonsense'] });
    const headers = { authorization: ['Bearer good'] };
    expect(
      ending(() => authenticateBearer([], { headers }, now)),
      'no authenticators',
    ).toBe(wrong);
  });

  it('rejects an invalid token unless a later authenticator recognizes it (rule 10)', () => {
    const headers = { authorization: ['Bearer bad'] };
    const { one } = tokens();
    expect(ending(() => authenticateBearer([one, silent], { headers }, now))).toBe(wrong);
    const next = authenticateBearer([one, knows('bob')], { headers }, now);
    expect(next, 'the second recognizes it').toEqual(user('bob'));
  });

  it('passes the time to the authenticators and propagates other errors (rule 10)', () => {
    const headers = { authorization: ['Bearer good'] };
    const clock: Authenticator<string> = (_, at) => user(`it is ${at}`);
    expect(authenticateBearer([clock], { headers }, 5)).toEqual(user('it is 5'));
    const failing = () => authenticateBearer([fails], { headers }, now);
    expect(messageOf(failing)).toBe("the database isn't responding");
  });
}
