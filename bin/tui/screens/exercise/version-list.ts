import { fitLine, type Line, padToWidth, pickable, span, widthOf } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { listRow, topToCenter } from '../../components/list.ts';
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
  const top = topToCenter(selected, { length: versions.length, height: rows });
  const timeWidth = Math.max(...versions.map(({ time }) => widthOf(time)));
  const scoreWidth = Math.max(...versions.map(({ score }) => widthOf(score)));
  const width = panelInnerWidth(layout.overlay);
  const lines = versions
    .slice(top, top + rows)
    .map(({ id, time, score, passed, isCurrent }, row) => {
      const mark = passed ? (screenReader ? t('Passed') : '✓') : ' ';
      const cells = [
        span(`${id}  `, 'muted'),
        span(`${padToWidth(time, timeWidth)}  `),
        span(`${mark} `, 'pass'),
        span(`${padToWidth(score, scoreWidth)}  `),
        span(isCurrent ? t('version::current') : '', 'strong'),
      ];
      const line = listRow(fitLine(cells, width - 2), top + row === selected, width);
      return pickable(line, 'version', top + row);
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
