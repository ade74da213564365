import { type Line, span, wrapLine } from '../../text/index.ts';
import type { Setting } from './setting.ts';

/** The lines of one paragraph. Where text is copied no address is broken. */
export function typesetText(text: Line, setting: Setting): Line[] {
  return wrapLine(spellOut(text, setting), setting.width, setting.printed ? isAddress : undefined);
}

/** The text with what only a color or a link would tell here: backticks around code, addresses behind links. */
export function spellOut(text: Line, { ticks, printed }: Setting): Line {
  return text.flatMap((part, index) => [
    ticks && part.as?.includes('code') ? { ...part, text: `\`${part.text}\`` } : part,
    ...(printed && endsLink(text, index) ? [span(` <${part.href}>`)] : []),
  ]);
}

/** Is this the last span of a link whose words are not its address? */
function endsLink(text: Line, index: number): boolean {
  const { text: words, href } = text[index]!;
  return href !== undefined && href !== words && href !== text[index + 1]?.href;
}

function isAddress(word: string): boolean {
  return word.includes('://');
}
