import { type Line, maxWidth } from '#simulation';
import { type Markup, markup } from '../../text/index.ts';

/** Renders character art, which shrinks to fit its container and scrolls if that isn't enough. */
export function artMarkup(lines: readonly Line[]): Markup {
  const rows = lines.map(
    (line) =>
      markup`${line.map(({ text, tone }) => markup`<span class="${tone}">${text}</span>`)}\n`,
  );
  return markup`<div class="picture"><pre class="art" tabindex="0" style="--columns: ${maxWidth(lines)}">${rows}</pre></div>`;
}
