import type { Assertion } from 'vitest';
import { authenticateServiceAccount } from '#exercise/apiserver/authentication';
import { attachCalls, batch } from '#suite';
import { batchOutcomeOf, createTokenConfig, expectOutcome, now, outcomeOf } from '../fixtures.ts';
import { describeToken } from '../tokens.ts';
import { showCall } from './show-call.ts';

/** Calls `authenticateServiceAccount`. A failure shows the call without the keys. */
export function authenticateToken(text: string, config = createTokenConfig(), at = now): unknown {
  return showCall(formatCall(text, at), () => authenticateServiceAccount(config, text, at));
}

function formatCall(text: string, at: number): string {
  const isJwt = text.startsWith('eyJ');
  return `authenticateServiceAccount(config, ${isJwt ? 'token' : `"${text}"`}, ${at})`;
}

/**
 * Authenticates a service account token and returns an `expect` for the outcome. A failure shows
 * the decoded token.
 */
export function expectToken(
  text: string,
  { why = '', config = createTokenConfig(), at = now } = {},
): Assertion<void, unknown> {
  const outcome = outcomeOf(() => authenticateToken(text, config, at));
  return expectOutcome(outcome, `${why} ${describeToken(text)}`);
}

/** Expects the same outcome for all of these tokens, using a single round trip to the sandbox. */
export function expectAllTokens(outcome: unknown, tokens: readonly string[], why = ''): void {
  const config = createTokenConfig();
  const outcomes = batch(
    authenticateServiceAccount,
    tokens.map((text) => [config, text, now]),
  );
  for (const [i, text] of tokens.entries()) {
    attachCalls(() => [formatCall(text, now)]);
    expectOutcome(batchOutcomeOf(outcomes[i]!), `${why} ${describeToken(text)}`).toBe(outcome);
  }
}
