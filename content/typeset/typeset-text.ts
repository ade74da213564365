import { type Line, span, wrapLine } from '../../text/index.ts';
import type { TypesetOptions } from './typeset-options.ts';

/** Wraps a paragraph. URLs are never broken in printed output, so they can be copied. */
export function typesetText(text: Line, options: TypesetOptions): Line[] {
  return wrapLine(
    addPlainTextMarkup(text, options),
    options.width,
    options.printed ? isUrl : undefined,
  );
}

/**
 * Adds plain-text substitutes for color and hyperlinks where needed: backticks around code, and
 * URLs after links.
 */
export function addPlainTextMarkup(text: Line, { showBackticks, printed }: TypesetOptions): Line {
  return text.flatMap((part, index) => [
    showBackticks && part.as?.includes('code') ? { ...part, text: `\`${part.text}\`` } : part,
    ...(printed && endsLink(text, index) ? [span(` <${part.href}>`)] : []),
  ]);
}

/** Returns whether this is the last span of a link whose label differs from its URL. */
function endsLink(text: Line, index: number): boolean {
  const { text: label, href } = text[index]!;
  return href !== undefined && href !== label && href !== text[index + 1]?.href;
}

function isUrl(word: string): boolean {
  return word.includes('://');
}
