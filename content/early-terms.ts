import { type Token, walkTokens } from 'marked';
import { AuthorError } from '../exercises/index.ts';
import type { Glossary } from './glossary.ts';
import { isMoreHeading } from './markdown/markdown.ts';
import { extractProse } from './markdown/prose.ts';

/** A text that learners read as they go through the course: a lesson or an exercise's brief. */
export interface CourseText {
  readonly file: string;
  readonly tokens: readonly Token[];
}

/**
 * Words that readers understand without the glossary, even though it defines them more narrowly.
 */
const everydayWords = new Set([
  'admission',
  'binding',
  'candidate',
  'context',
  'discovery',
  'expectation',
  'generation',
  'orphan',
  'ordinal',
  'probe',
  'release',
  'role',
  'status',
  'surge',
  'term',
  'transaction',
  'watch',
  'watcher',
  'chart',
  'revision',
  'leader',
  'follower',
  'heartbeat',
  'sandbox',
]);

/**
 * Finds glossary terms that are used before any text has introduced them. Marking a word as
 * `[[term]]` introduces it. The optional "More" section is ignored.
 */
export function findEarlyTerms(texts: readonly CourseText[], glossary: Glossary): AuthorError[] {
  const terms = glossary.entries.filter(({ term }) => !everydayWords.has(term));
  const patterns = new Map(terms.map(({ term }) => [term, createTermPattern(term)]));
  const introduced = new Set<string>();
  return texts.flatMap(({ file, tokens }) => {
    const moreIndex = tokens.findIndex(isMoreHeading);
    const mainTokens = moreIndex < 0 ? tokens : tokens.slice(0, moreIndex);
    for (const word of listMarkedTerms(mainTokens)) introduced.add(glossary.find(word)!.term);
    const prose = extractProse(dropCode(mainTokens)).join('\n');
    return terms
      .filter(({ term }) => !introduced.has(term) && patterns.get(term)!.test(prose))
      .map(({ term }) => {
        // Report each term only once, at its first use.
        introduced.add(term);
        const field = `"${term}"`;
        return new AuthorError(
          file,
          field,
          'is used before it is explained',
          `explain it and write [[${term}]] here or in an earlier text, or use different words`,
        );
      });
  });
}

/** Capitalized terms match case-sensitively, because a Service isn't just any service. */
function createTermPattern(term: string): RegExp {
  const isName = /^[A-Z]/.test(term);
  const escaped = RegExp.escape(term).replace(/y$/, '(?:y|ies)');
  return new RegExp(`\\b${escaped}(?:s|es)?\\b`, isName ? '' : 'i');
}

/** Removes inline code, where a word is just an identifier and needs no explanation. */
function dropCode<T>(tokens: T): T {
  return JSON.parse(JSON.stringify(tokens), (_, value) =>
    value?.type === 'codespan' ? { type: 'text', raw: '', text: '' } : value,
  );
}

function listMarkedTerms(tokens: readonly Token[]): string[] {
  const words: string[] = [];
  walkTokens([...tokens], (token) => {
    if (token.type === 'term') words.push(token.text);
  });
  return words;
}
