import { joinItems, withMessages } from '../../text/messages.ts';

/**
 * Text that a scene both checks and displays: either code, or a function that calls `t`. Checks use
 * its English form, so that no translation can change a scene's outcome.
 */
export type Phrase = string | (() => string);

/** Returns the text to display. */
export function translatePhrase(phrase: Phrase): string {
  return typeof phrase === 'function' ? phrase() : phrase;
}

/** Returns the text to compare. */
export function inEnglish(phrase: Phrase): string {
  return withMessages(undefined, () => translatePhrase(phrase));
}

/** Formats phrases as `a, b, c`, in the current language. */
export function joinPhrases(phrases: readonly Phrase[]): string {
  return joinItems(phrases.map(translatePhrase));
}
