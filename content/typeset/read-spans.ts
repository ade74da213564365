import type { Token } from 'marked';
import type { Meaning } from '../../text/index.ts';
import { type Line, pickable, type Span } from '../../text/index.ts';
import { unescapeEntities } from '../markdown/prose.ts';

/** The text of a paragraph, a heading or a cell, as spans. */
export function readSpans(
  tokens: readonly Token[],
  as: readonly Meaning[] = [],
  href?: string,
): Line {
  return tokens.flatMap((token) => spansOf(token, as, href));
}

const wraps: Readonly<Record<string, Meaning>> = { strong: 'strong', em: 'emphasis', del: 'muted' };

function spansOf(token: Token, as: readonly Meaning[], href?: string): Line {
  const wrapped = wraps[token.type];
  if (wrapped) return readSpans(childrenOf(token), [...as, wrapped], href);
  switch (token.type) {
    case 'link':
      return readSpans(childrenOf(token), [...as, 'link'], token.href);
    case 'codespan':
      return [piece(token.text, [...as, 'code'], href)];
    case 'term':
      return pickable(
        [piece(token.text, [...as, 'term'], href)],
        'term',
        token.text.replace(/\s+/g, ' '),
      );
    case 'br':
      return [piece('\n', as, href)];
    // The mark of a list's item tells whether its box is checked.
    case 'checkbox':
    case 'html':
      return [];
    default:
      if (childrenOf(token).length > 0) return readSpans(childrenOf(token), as, href);
      return [piece('text' in token ? String(token.text) : token.raw, as, href)];
  }
}

function childrenOf(token: Token): readonly Token[] {
  return ('tokens' in token && token.tokens) || [];
}

function piece(text: string, as: readonly Meaning[], href?: string): Span {
  const unbroken = text === '\n' ? text : unescapeEntities(text.replace(/\s*\n\s*/g, ' '));
  return {
    text: unbroken,
    ...(as.length > 0 ? { as } : {}),
    ...(href ? { href } : {}),
  };
}
