import { closest } from 'fastest-levenshtein';
import { AuthorError } from '../exercises/index.ts';
import type { Glossary } from './glossary.ts';

/** Throws AuthorError if a lesson marks a term that isn't in the glossary. */
export function checkTerm(word: string, glossary: Glossary, file: string): void {
  if (glossary.find(word)) return;
  const nearest =
    glossary.entries.length > 0
      ? closest(
          word.toLowerCase(),
          glossary.entries.map(({ term }) => term),
        )
      : undefined;
  throw new AuthorError(
    file,
    `[[${word}]]`,
    'is not in the glossary',
    `add it to lessons/glossary.en.yaml${nearest ? ` or use an existing term, such as [[${nearest}]]` : ''}`,
  );
}
