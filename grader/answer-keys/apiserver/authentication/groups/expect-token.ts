import { expect } from 'vitest';
import { authenticateServiceAccount } from '#exercise/apiserver/authentication';
import { batch } from '#suite';
import { batchOutcomeOf, createTokenConfig, now, outcomeOf } from '../fixtures.ts';
import { describeToken } from '../tokens.ts';

/**
 * Authenticates a service account token and returns an `expect` for the outcome. A failure shows
 * the decoded token.
 */
export function expectToken(
  text: string,
  { why = 'a token', config = createTokenConfig(), at = now } = {},
) {
  const outcome = outcomeOf(() => authenticateServiceAccount(config, text, at));
  return expect(outcome, `${why}: ${describeToken(text)}`);
}

/** Expects the same outcome for all of these tokens, using a single round trip to the sandbox. */
export function expectAllTokens(
  outcome: unknown,
  tokens: readonly (readonly [text: string, why: string])[],
): void {
  const config = createTokenConfig();
  const outcomes = batch(
    authenticateServiceAccount,
    tokens.map(([text]) => [config, text, now]),
  );
  for (const [i, [text, why]] of tokens.entries())
    expect(batchOutcomeOf(outcomes[i]!), `${why}: ${describeToken(text)}`).toBe(outcome);
}
