import {
  fitLine,
  type Line,
  padToWidth,
  pickable,
  span,
  widthOf,
  withStyle,
} from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { exerciseLayout, panelInnerWidth, versionListHeight } from './exercise-layout.ts';
import type { VersionsOverlay } from './exercise-state.ts';

/** Renders the saved versions around the selected one. A click only selects, to show the diff. */
export function versionListPanel(
  { versions, selected, isDiffFocused }: VersionsOverlay,
  context: ScreenContext,
): Line[] {
  const { screenReader } = context;
  const layout = exerciseLayout(context);
  const height = versionListHeight(layout, versions.length);
  const rows = height - panelBorder.rows;
  const top = Math.max(0, Math.min(selected - Math.floor(rows / 2), versions.length - rows));
  const timeWidth = Math.max(...versions.map(({ time }) => widthOf(time)));
  const scoreWidth = Math.max(...versions.map(({ score }) => widthOf(score)));
  const lines = versions
    .slice(top, top + rows)
    .map(({ id, time, score, passed, isCurrent }, row) => {
      const isSelected = top + row === selected;
      const mark = passed ? (screenReader ? t('Passed') : '✓') : ' ';
      const cells = [
        span(isSelected ? '▸ ' : '  ', 'accent'),
        span(`${id}  `, 'muted'),
        span(`${padToWidth(time, timeWidth)}  `),
        span(`${mark} `, 'pass'),
        span(`${padToWidth(score, scoreWidth)}  `),
        span(isCurrent ? t('version::current') : '', 'strong'),
      ];
      const line = fitLine(cells, panelInnerWidth(layout.overlay));
      return pickable(isSelected ? withStyle(line, 'selected') : line, 'version', top + row);
    });
  return panel({
    screenReader,
    title: [span(t('Saved versions'), 'strong')],
    note: [
      span(
        t('version::{number} of {total}', { number: selected + 1, total: versions.length }),
        'muted',
      ),
    ],
    lines,
    width: layout.overlay,
    height,
    focused: !isDiffFocused,
  });
}
