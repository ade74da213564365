import type { Token } from 'marked';
import { AuthorError } from '../exercises/index.ts';
import type { Glossary } from './glossary.ts';
import { isMoreHeading } from './markdown/markdown.ts';
import { proseOf } from './markdown/prose.ts';

/** A text as people meet it on their way: a lesson, or what an exercise asks for. */
export interface WayText {
  readonly file: string;
  readonly tokens: readonly Token[];
}

/** Words that a reader understands without the glossary, although it gives them a narrower meaning. */
const everyday = new Set([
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
 * Terms of the glossary that a text uses although no text before it has introduced them, nor itself. To mark a word as `[[term]]` is to
 * introduce it: its meaning stands there. What is below More nobody needs, so it counts for nothing.
 */
export function findEarlyTerms(way: readonly WayText[], glossary: Glossary): AuthorError[] {
  const terms = glossary.entries.filter(({ term }) => !everyday.has(term));
  const patterns = new Map(terms.map(({ term }) => [term, patternOf(term)]));
  const known = new Set<string>();
  return way.flatMap(({ file, tokens }) => {
    const more = tokens.findIndex(isMoreHeading);
    const read = more < 0 ? tokens : tokens.slice(0, more);
    for (const word of listMarked(read)) known.add(glossary.find(word)!.term);
    const prose = proseOf(dropCode(read)).join('\n');
    return terms
      .filter(({ term }) => !known.has(term) && patterns.get(term)!.test(prose))
      .map(({ term }) => {
        // Told once, at the first place.
        known.add(term);
        const place = `"${term}"`;
        return new AuthorError(
          file,
          place,
          'is used before it is explained',
          `explain it and write [[${term}]] here or in an earlier text, or use different words`,
        );
      });
  });
}

/** Names of kinds are written large: a Service is not any service. */
function patternOf(term: string): RegExp {
  const isName = /^[A-Z]/.test(term);
  const words = term.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/y$/, '(?:y|ies)');
  return new RegExp(`\\b${words}(?:s|es)?\\b`, isName ? '' : 'i');
}

/** A word in code is a name there, and stands for nothing that must be understood. */
function dropCode<Each>(tokens: Each): Each {
  return JSON.parse(JSON.stringify(tokens), (_, value) =>
    value?.type === 'codespan' ? { type: 'text', raw: '', text: '' } : value,
  );
}

function listMarked(tokens: readonly Token[]): string[] {
  return tokens.flatMap((token): string[] => {
    if (token.type === 'term') return [(token as Token & { text: string }).text];
    if (token.type === 'list')
      return token.items.flatMap((item: { tokens: Token[] }) => listMarked(item.tokens));
    if (token.type === 'table')
      return [token.header, ...token.rows]
        .flat()
        .flatMap((cell: { tokens: Token[] }) => listMarked(cell.tokens));
    return 'tokens' in token && token.tokens ? listMarked(token.tokens) : [];
  });
}
