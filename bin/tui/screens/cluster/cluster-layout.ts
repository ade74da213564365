import { bodyRows, isWide } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Pane } from './cluster-state.ts';

/** The heights of the visible panes and of the description below them. */
export interface ClusterLayout {
  /** Whether all panes are visible side by side. */
  readonly sideBySide: boolean;
  readonly rows: Readonly<Partial<Record<Pane, number>>>;
  /** The height of the cluster picture. In the compact layout, it replaces the objects pane. */
  readonly picture: number;
  readonly description: number;
}

/** The description of the selected row, plus a blank line above it. */
const descriptionRows = 3;

/** Four components, three nodes, the pending Pods and the legend. */
const pictureRows = 9;

/** The width of the right-hand panes in the side-by-side layout. */
export const rightColumns = 38;

/**
 * Shows all panes if there is space. Otherwise the log is always visible, because it shows cause
 * and effect, with either the cluster picture or the focused pane above it.
 */
export function clusterLayout({ size }: Pick<ScreenContext, 'size'>, pane: Pane): ClusterLayout {
  const rows = bodyRows(size);
  if (isWide(size) && rows >= 30)
    return { sideBySide: true, ...sideBySideLayout(rows - descriptionRows) };
  const description = descriptionRows + (pane === 'parts' || size.columns < 72 ? 1 : 0);
  const available = rows - description - 2;
  const upperRows =
    pane === 'log'
      ? Math.min(pictureRows, Math.ceil(available / 2))
      : Math.floor((2 * available) / 3);
  const upperPane = pane === 'log' ? 'objects' : pane;
  return {
    sideBySide: false,
    rows: { log: available - upperRows, [upperPane]: upperRows },
    picture: pane === 'log' ? upperRows : 0,
    description,
  };
}

function sideBySideLayout(rows: number): Omit<ClusterLayout, 'sideBySide'> {
  const leftRows = rows - pictureRows - 6;
  const objects = Math.floor(leftRows / 3);
  const machines = 7;
  return {
    rows: { objects, log: leftRows - objects, machines, parts: rows - machines - 4 },
    picture: pictureRows,
    description: descriptionRows,
  };
}
