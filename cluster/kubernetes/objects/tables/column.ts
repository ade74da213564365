import type { KubernetesObject } from 'course/kit';
import { formatAge } from './age.ts';

export type Cell = string | number | boolean | null;

/**
 * A column of a resource's table. `cell` computes an object's value, with `now` in milliseconds.
 */
export interface Column<T extends KubernetesObject = KubernetesObject> {
  readonly name: string;
  /** An OpenAPI type: `string`, `integer`, `boolean` or `date`. */
  readonly type: string;
  readonly format?: string;
  readonly description?: string;
  /** Priority 0 is always shown, and priority 1 only with `-o wide`. */
  readonly priority?: number;
  cell(object: T, now: number): Cell;
}

type ToCell<T extends KubernetesObject> = (object: T, now: number) => Cell | undefined;

/** The object's name, which clients use to identify the row. */
export const nameColumn: Column = {
  name: 'Name',
  type: 'string',
  format: 'name',
  cell: ({ metadata }) => metadata?.name ?? '',
};

/** The time since the object was created. */
export const ageColumn: Column = textColumn('Age', ({ metadata }, now) =>
  formatAge(metadata?.creationTimestamp, now),
);

/** Creates a string column. Missing values are shown as ''. */
export function textColumn<T extends KubernetesObject>(name: string, toCell: ToCell<T>): Column<T> {
  return { name, type: 'string', cell: (object, now) => toCell(object, now) ?? '' };
}

/** Creates an integer column. Missing values are shown as 0. */
export function countColumn<T extends KubernetesObject>(
  name: string,
  toCell: ToCell<T>,
): Column<T> {
  return { name, type: 'integer', cell: (object, now) => toCell(object, now) ?? 0 };
}

/** Creates a boolean column. Missing values are shown as false. */
export function flagColumn<T extends KubernetesObject>(name: string, toCell: ToCell<T>): Column<T> {
  return { name, type: 'boolean', cell: (object, now) => toCell(object, now) ?? false };
}

/** Marks columns to be shown only with `-o wide`. */
export function wideColumns<T extends KubernetesObject>(
  ...columns: readonly Column<T>[]
): Column<T>[] {
  return columns.map((column) => ({ ...column, priority: 1 }));
}
