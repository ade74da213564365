import { type Assertion, expect } from 'vitest';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { batch } from '#suite';

const outcomeCaption = 'Compared: what parseSelector returns or throws';

/** Returns an `expect` for a valid string's requirements. A rejection cites the rule too. */
export function expectParsed(rule: string, text: string): Assertion<unknown> {
  try {
    return expect<unknown>(parseSelector(text), rule);
  } catch (error) {
    return expect(describeOutcome({ error: error as Error }), `${rule}. ${outcomeCaption}`);
  }
}

/** Expects each string to be rejected with a SelectorSyntaxError that quotes it. */
export function expectSyntaxErrors(rule: string, ...texts: string[]): void {
  const outcomes = batch(
    parseSelector,
    texts.map((text) => [text]),
  );
  for (const [i, text] of texts.entries())
    expect(describeOutcome(outcomes[i]!), `${rule}. ${outcomeCaption}`).toEqual(
      describeSyntaxError(text),
    );
}

/**
 * Describes the SelectorSyntaxError that a call threw, or returns the call's result. Other errors
 * are rethrown.
 */
function describeOutcome(outcome: ReturnType<typeof batch>[number]): unknown {
  if (!('error' in outcome)) return outcome.value;
  const { name, text } = outcome.error as Error & { text?: string };
  if (name !== 'SelectorSyntaxError') throw outcome.error;
  return describeSyntaxError(text);
}

function describeSyntaxError(text: string | undefined): string {
  return `throws a SelectorSyntaxError for '${text}'`;
}
