import { type Line, span } from '../../../text/index.ts';
import { countNoun } from '../../../text/words.ts';
import { clampTop, type Page } from '../text/page.ts';

/** What of a text lies outside its panel: how much above and how much below; nothing where all is seen. */
export function beyondEdges(
  page: Pick<Page, 'lines' | 'height'>,
  top: number,
  spoken: boolean,
): { readonly note: Line; readonly below: Line } {
  const at = clampTop(top, page);
  const under = page.lines.length - at - page.height;
  const describeHidden = (sign: string, count: number, text: string) =>
    count > 0 ? [span(`${spoken ? '' : sign}${countNoun(count, 'line')}${text}`, 'muted')] : [];
  return { note: describeHidden('▲ ', at, ' above'), below: describeHidden('▼ ', under, ' below') };
}
