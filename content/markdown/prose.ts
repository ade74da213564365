import type { Token } from 'marked';

/** The words of inline tokens without their marks. */
export function plainOf(tokens: readonly Token[]): string {
  return tokens
    .map((token) => ('tokens' in token && token.tokens ? plainOf(token.tokens) : wordOf(token)))
    .join('');
}

/** The prose in a run of tokens, a text for each paragraph, heading, list item or table cell; code is left out. */
export function proseOf(tokens: readonly Token[]): string[] {
  return tokens.flatMap((token): string[] => {
    if (token.type === 'list')
      return token.items.flatMap((item: { tokens: Token[] }) => proseOf(item.tokens));
    if (token.type === 'table')
      return [token.header, ...token.rows]
        .flat()
        .map((cell: { tokens: Token[] }) => plainOf(cell.tokens));
    if (token.type === 'blockquote') return proseOf(token.tokens ?? []);
    if (token.type === 'code' || token.type === 'space' || token.type === 'hr') return [];
    return [plainOf([token])];
  });
}

/** How many words there are to read in a run of tokens. */
export function countWords(tokens: readonly Token[]): number {
  return proseOf(tokens).join(' ').split(/\s+/).filter(Boolean).length;
}

function wordOf(token: Token): string {
  if (token.type === 'html') return '';
  if (token.type === 'br') return ' ';
  return unescapeEntities('text' in token ? String(token.text) : token.raw);
}

const entities: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&#39;': "'",
  '&#x27;': "'",
  '&nbsp;': '\u00A0',
};

/** Letters instead of the HTML entities that marked and the highlighter leave or make. */
export function unescapeEntities(text: string): string {
  return text.replace(/&(?:lt|gt|amp|quot|#39|#x27|nbsp);/g, (entity) => entities[entity]!);
}
