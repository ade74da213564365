import { bodyRows, isWide } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { largeMapSize } from './cluster-map.ts';
import { smallMapSize } from './small-map.ts';

export interface HomeLayout {
  /** Whether the map is next to the list, above it, or reduced to a few lines of text. */
  readonly shape: 'beside' | 'below' | 'small';
  readonly map: { readonly width: number; readonly height: number };
  readonly list: { readonly width: number; readonly height: number };
  /** The details of the selected item. */
  readonly details: { readonly width: number; readonly height: number };
}

/** Computes the sizes of the map, the list and the details. */
export function homeLayout({
  size,
  screenReader,
}: Pick<ScreenContext, 'size' | 'screenReader'>): HomeLayout {
  const { columns } = size;
  const rows = bodyRows(size);
  if (isWide(size) && rows >= largeMapSize.rows + 6 && !screenReader)
    return sideBySideLayout(columns, rows);
  const tall =
    rows >= largeMapSize.rows + 22 && columns >= largeMapSize.columns + 4 && !screenReader;
  const map = tall
    ? largeMapSize.rows + 2
    : screenReader
      ? smallMapSize.screenReaderRows
      : smallMapSize.rows;
  const about = tall ? 9 : 3;
  return {
    shape: tall ? 'below' : 'small',
    map: { width: columns, height: map },
    list: { width: columns, height: rows - map - about },
    details: { width: columns, height: about },
  };
}

function sideBySideLayout(columns: number, rows: number): HomeLayout {
  const map = { width: largeMapSize.columns + 4, height: largeMapSize.rows + 2 };
  return {
    shape: 'beside',
    map,
    list: { width: columns - map.width - 1, height: rows },
    details: { width: map.width, height: rows - map.height },
  };
}
