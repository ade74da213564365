import type { Interval, Marker, TimelinePanel, Track } from '#simulation';
import { type Markup, markup } from '../../text/index.ts';

/** Renders an axis with a labeled row for each track. */
export function timelineMarkup({
  range,
  axis,
  ticks,
  tracks,
  shadedUntil,
  legend,
}: TimelinePanel): Markup {
  const swatches = legend.bars.map(
    ({ text, tone }) => markup`<span><i class="interval" data-tone="${tone}"></i>${text}</span> `,
  );
  return markup`<div class="timeline" style="--shaded: ${toShare(shadedUntil ?? range.from, range)}">
<span data-tone="dim">${axis}</span><div class="axis">${markersMarkup(ticks, range)}</div>
${tracks.map((track) => trackMarkup(track, range))}
<p class="legend">${swatches}<span>${legend.note}</span></p>
</div>`;
}

function trackMarkup({ label, bars = [], events = [], cursor }: Track, range: Interval): Markup {
  const intervals = bars
    .filter(({ from, to }) => to > range.from && from < range.to)
    .map(
      ({ from, to, tone }) =>
        markup`<i class="interval" data-tone="${tone}" style="--at: ${toShare(from, range)}; --to: ${toShare(to, range)}"></i>`,
    );
  return markup`<b data-tone="${label.tone}" data-name="${label.text}">${label.text}</b>
<div class="track">${intervals}${markersMarkup(events, range)}${cursor ? cursorMarkup(cursor, range) : null}</div>`;
}

function markersMarkup(markers: readonly Marker[], range: Interval): Markup[] {
  return markers
    .filter(({ at }) => at >= range.from && at <= range.to)
    .map(
      ({ at, text, tone }) =>
        markup`<span data-tone="${tone}" style="--at: ${toShare(at, range)}">${text}</span> `,
    );
}

/** The label goes on the side that has more room. */
function cursorMarkup({ at, text, tone }: Marker, range: Interval): Markup {
  const share = toShare(at, range);
  const symbol = at < range.from ? '◂' : at > range.to ? '▸' : '▲';
  return markup`<p class="cursor${share > 0.5 && ' flipped'}" data-tone="${tone}" style="--at: ${share}"><i aria-hidden="true">${symbol}</i>${text}</p>`;
}

/** Converts a position to a number from 0 to 1. */
function toShare(position: number, { from, to }: Interval): number {
  return Math.max(0, Math.min((position - from) / (to - from), 1));
}
