import { type Line, span } from '../../../text/index.ts';
import { plural } from '../../../text/messages.ts';
import { clampTop, type Page } from '../text/page.ts';

/**
 * Returns the "N lines above" and "N lines below" labels for a scrolled panel. A label is empty if
 * nothing is hidden on that side.
 */
export function scrollIndicators(
  page: Pick<Page, 'lines' | 'height'>,
  top: number,
  screenReader: boolean,
): { readonly note: Line; readonly below: Line } {
  const linesAbove = clampTop(top, page);
  const linesBelow = page.lines.length - linesAbove - page.height;
  const describeHidden = (arrow: string, count: number, text: string) =>
    count > 0 ? [span(`${screenReader ? '' : arrow}${text}`, 'muted')] : [];
  return {
    note: describeHidden(
      '▲ ',
      linesAbove,
      plural('{count} line above', '{count} lines above', linesAbove),
    ),
    below: describeHidden(
      '▼ ',
      linesBelow,
      plural('{count} line below', '{count} lines below', linesBelow),
    ),
  };
}
