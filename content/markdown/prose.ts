import type { Token } from 'marked';

/** Returns the text of inline tokens, without formatting. */
export function toPlainText(tokens: readonly Token[]): string {
  return tokens
    .map((token) =>
      'tokens' in token && token.tokens ? toPlainText(token.tokens) : getTokenText(token),
    )
    .join('');
}

/**
 * Extracts the prose from tokens, as one string per paragraph, heading, list item or table cell.
 * Code blocks are skipped.
 */
export function extractProse(tokens: readonly Token[]): string[] {
  return tokens.flatMap((token): string[] => {
    if (token.type === 'list')
      return token.items.flatMap((item: { tokens: Token[] }) => extractProse(item.tokens));
    if (token.type === 'table')
      return [token.header, ...token.rows]
        .flat()
        .map((cell: { tokens: Token[] }) => toPlainText(cell.tokens));
    if (token.type === 'blockquote') return extractProse(token.tokens ?? []);
    if (token.type === 'code' || token.type === 'space' || token.type === 'hr') return [];
    return [toPlainText([token])];
  });
}

/** Counts the words of prose in tokens. */
export function countWords(tokens: readonly Token[]): number {
  return extractProse(tokens).join(' ').split(/\s+/).filter(Boolean).length;
}

function getTokenText(token: Token): string {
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

/** Decodes the HTML entities that marked and the highlighter produce or leave in place. */
export function unescapeEntities(text: string): string {
  return text.replace(/&(?:lt|gt|amp|quot|#39|#x27|nbsp);/g, (entity) => entities[entity]!);
}
