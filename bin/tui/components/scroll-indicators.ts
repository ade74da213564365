import { type Line, span } from '../../../text/index.ts';
import { pluralize } from '../../../text/words.ts';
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
  const describeHidden = (arrow: string, count: number, suffix: string) =>
    count > 0
      ? [span(`${screenReader ? '' : arrow}${pluralize(count, 'line')}${suffix}`, 'muted')]
      : [];
  return {
    note: describeHidden('▲ ', linesAbove, ' above'),
    below: describeHidden('▼ ', linesBelow, ' below'),
  };
}
