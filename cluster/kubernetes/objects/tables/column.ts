import type { KubernetesObject } from 'course/kit';
import { tellAge } from './age.ts';

/** What a table shows of one object in one column. */
export type Cell = string | number | boolean | null;

/** A column of a resource's table, and how its cells are made. `now` is in milliseconds. */
export interface Column<T extends KubernetesObject = KubernetesObject> {
  readonly name: string;
  /** As in OpenAPI: `string`, `integer`, `boolean`, `date`. */
  readonly type: string;
  readonly format?: string;
  readonly description?: string;
  /** 0 is always shown, 1 only with `-o wide`. */
  readonly priority?: number;
  cell(object: T, now: number): Cell;
}

type ToCell<T extends KubernetesObject> = (object: T, now: number) => Cell | undefined;

/** The object's name, by which clients know the row. */
export const nameColumn: Column = {
  name: 'Name',
  type: 'string',
  format: 'name',
  cell: ({ metadata }) => metadata?.name ?? '',
};

/** How long ago the object was made. */
export const ageColumn: Column = textColumn('Age', ({ metadata }, now) =>
  tellAge(metadata?.creationTimestamp, now),
);

/** A column of texts; what is missing is shown as an empty one. */
export function textColumn<T extends KubernetesObject>(name: string, toCell: ToCell<T>): Column<T> {
  return { name, type: 'string', cell: (object, now) => toCell(object, now) ?? '' };
}

/** A column of whole numbers; what is missing is 0. */
export function countColumn<T extends KubernetesObject>(
  name: string,
  toCell: ToCell<T>,
): Column<T> {
  return { name, type: 'integer', cell: (object, now) => toCell(object, now) ?? 0 };
}

/** A column of true and false; what is missing is false. */
export function flagColumn<T extends KubernetesObject>(name: string, toCell: ToCell<T>): Column<T> {
  return { name, type: 'boolean', cell: (object, now) => toCell(object, now) ?? false };
}

/** The columns that are shown only with `-o wide`. */
export function wideColumns<T extends KubernetesObject>(
  ...columns: readonly Column<T>[]
): Column<T>[] {
  return columns.map((column) => ({ ...column, priority: 1 }));
}
