import { bodyRows, isWide } from '../../components/layout.ts';
import type { World } from '../../session/world.ts';
import type { Pane } from './cluster-state.ts';

/** Rows and columns for the lines of each pane that is seen, and for the words below them. */
export interface ClusterLayout {
  /** Are all panes seen, side by side? */
  readonly beside: boolean;
  readonly rows: Readonly<Partial<Record<Pane, number>>>;
  /** Rows of the picture of the cluster. Unless all panes are seen, it takes the place of the objects. */
  readonly picture: number;
  readonly about: number;
}

/** The words about what is selected, with an empty line above them. */
const aboutRows = 3;

/** Four programs, three nodes, what waits, and the legend. */
const pictureRows = 9;

/** Columns of the panes on the right, where all are seen. */
export const rightColumns = 38;

/**
 * Where there is room, all panes are seen. Else the log is always seen, because it shows what follows from what; above it
 * stands the picture of the cluster, or the pane that has the keys.
 */
export function clusterLayout({ size }: Pick<World, 'size'>, pane: Pane): ClusterLayout {
  const rows = bodyRows(size);
  if (isWide(size) && rows >= 30) return { beside: true, ...besideRows(rows - aboutRows) };
  const about = aboutRows + (pane === 'parts' || size.columns < 72 ? 1 : 0);
  const room = rows - about - 2;
  const above =
    pane === 'log' ? Math.min(pictureRows, Math.ceil(room / 2)) : Math.floor((2 * room) / 3);
  const upper = pane === 'log' ? 'objects' : pane;
  return {
    beside: false,
    rows: { log: room - above, [upper]: above },
    picture: pane === 'log' ? above : 0,
    about,
  };
}

function besideRows(rows: number): Omit<ClusterLayout, 'beside'> {
  const left = rows - pictureRows - 6;
  const objects = Math.floor(left / 3);
  const machines = 7;
  return {
    rows: { objects, log: left - objects, machines, parts: rows - machines - 4 },
    picture: pictureRows,
    about: aboutRows,
  };
}
