import type { Token } from 'marked';
import type { TextStyle } from '../../text/index.ts';
import { type Line, pickable, type Span } from '../../text/index.ts';
import { unescapeEntities } from '../markdown/prose.ts';

/** Converts the inline tokens of a paragraph, heading or table cell to styled spans. */
export function readSpans(
  tokens: readonly Token[],
  styles: readonly TextStyle[] = [],
  href?: string,
): Line {
  return tokens.flatMap((token) => tokenToSpans(token, styles, href));
}

const stylesByTokenType: Readonly<Record<string, TextStyle>> = {
  strong: 'strong',
  em: 'emphasis',
  del: 'muted',
};

function tokenToSpans(token: Token, styles: readonly TextStyle[], href?: string): Line {
  const style = stylesByTokenType[token.type];
  if (style) return readSpans(childrenOf(token), [...styles, style], href);
  switch (token.type) {
    case 'link':
      return readSpans(childrenOf(token), [...styles, 'link'], token.href);
    case 'codespan':
      return [createSpan(token.text, [...styles, 'code'], href)];
    case 'term':
      return pickable(
        [createSpan(token.text, [...styles, 'term'], href)],
        'term',
        token.text.replace(/\s+/g, ' '),
      );
    case 'br':
      return [createSpan('\n', styles, href)];
    // The checkbox is drawn as part of the list marker.
    case 'checkbox':
    case 'html':
      return [];
    default:
      if (childrenOf(token).length > 0) return readSpans(childrenOf(token), styles, href);
      return [createSpan('text' in token ? String(token.text) : token.raw, styles, href)];
  }
}

function childrenOf(token: Token): readonly Token[] {
  return ('tokens' in token && token.tokens) || [];
}

function createSpan(text: string, styles: readonly TextStyle[], href?: string): Span {
  const normalized = text === '\n' ? text : unescapeEntities(text.replace(/\s*\n\s*/g, ' '));
  return {
    text: normalized,
    ...(styles.length > 0 ? { as: styles } : {}),
    ...(href ? { href } : {}),
  };
}
