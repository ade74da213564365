import type { Assertion } from 'vitest';
import { authenticateServiceAccount } from '#exercise/apiserver/authentication';
import { batch } from '#suite';
import { batchOutcomeOf, createTokenConfig, expectOutcome, now, outcomeOf } from '../fixtures.ts';
import { describeToken } from '../tokens.ts';

/**
 * Authenticates a service account token and returns an `expect` for the outcome. A failure shows
 * the decoded token.
 */
export function expectToken(
  text: string,
  { why = '', config = createTokenConfig(), at = now } = {},
): Assertion<unknown> {
  const outcome = outcomeOf(() => authenticateServiceAccount(config, text, at));
  return expectOutcome(outcome, `${why} ${describeToken(text)}`);
}

/** Expects the same outcome for all of these tokens, using a single round trip to the sandbox. */
export function expectAllTokens(outcome: unknown, tokens: readonly string[], why = ''): void {
  const config = createTokenConfig();
  const outcomes = batch(
    authenticateServiceAccount,
    tokens.map((text) => [config, text, now]),
  );
  for (const [i, text] of tokens.entries())
    expectOutcome(batchOutcomeOf(outcomes[i]!), `${why} ${describeToken(text)}`).toBe(outcome);
}
