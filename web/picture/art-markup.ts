import { type Line, type Span, textWidth } from '#simulation';
import { type Markup, markup } from '../../text/index.ts';
import { t } from '../../text/messages.ts';

/** Renders character art, which shrinks to fit its container and scrolls if that isn't enough. */
export function artMarkup(lines: readonly Line[], columns: number): Markup {
  const rows = lines.map((line) => markup`<div>${trimEnd(line).map(cellsMarkup)}</div>`);
  return markup`<div class="art" tabindex="0" role="group" aria-label="${t('label::Picture')}" style="--columns: ${columns}">${rows}</div>`;
}

/** A symbol may come from a fallback font with another width, so each gets a cell of its own. */
function cellsMarkup({ text, tone }: Span): Markup {
  const cells = text
    .split(/([^ -~])/u)
    .map((run, i) =>
      i % 2 === 1 ? markup`<i${textWidth(run) > 1 && markup` class="wide"`}>${run}</i>` : run,
    );
  return markup`<span data-tone="${tone}">${cells}</span>`;
}

function trimEnd(line: Line): Line {
  return line.slice(0, line.findLastIndex(({ text }) => text.trim() !== '') + 1);
}
