import { expect } from 'vitest';
import { authenticateServiceAccount } from '#exercise/apiserver/authentication';
import { batch } from '#suite';
import { told } from '../tokens.ts';
import { ending, endingOf, now, tokensOf } from '../world.ts';

/** Expects something of what becomes of a service account's token; a failure tells what the token says. */
export function judged(text: string, { why = 'a token', config = tokensOf(), at = now } = {}) {
  const end = ending(() => authenticateServiceAccount(config, text, at));
  return expect(end, `${why}: ${told(text)}`);
}

/** Expects the same end of each of these tokens, which go in one crossing. */
export function expectOfAll(
  end: unknown,
  tokens: readonly (readonly [text: string, why: string])[],
): void {
  const config = tokensOf();
  const outcomes = batch(
    authenticateServiceAccount,
    tokens.map(([text]) => [config, text, now]),
  );
  for (const [i, [text, why]] of tokens.entries())
    expect(endingOf(outcomes[i]!), `${why}: ${told(text)}`).toBe(end);
}
