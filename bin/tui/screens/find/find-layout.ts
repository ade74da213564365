import { bodyRows } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

export interface FindLayout {
  readonly width: number;
  /** The height of the result list, which has one row per result. */
  readonly results: number;
  /** The height of the selected result's excerpt, including its border. */
  readonly excerpt: number;
}

/** The query line and a blank line below it. */
const queryRows = 2;

/** Divides the screen between the query, the results and the excerpt. */
export function findLayout({ size }: Pick<ScreenContext, 'size'>): FindLayout {
  const rows = bodyRows(size) - queryRows;
  const excerpt = rows >= 30 ? 10 : rows >= 16 ? 7 : 5;
  return { width: size.columns, results: rows - excerpt, excerpt };
}
