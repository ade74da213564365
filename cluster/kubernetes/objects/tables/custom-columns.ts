import { formatAge } from './age.ts';
import { type Cell, type Column, nameColumn } from './column.ts';

/** An entry of a CRD's `additionalPrinterColumns`. */
export interface PrinterColumn {
  readonly name: string;
  readonly type: string;
  /** For example, `.spec.replicas` or `.status.conditions[?(@.type=="Ready")].status`. */
  readonly jsonPath: string;
  readonly format?: string;
  readonly description?: string;
  readonly priority?: number;
}

/** The default for a CRD without printer columns. */
const agePrinterColumn: PrinterColumn = {
  name: 'Age',
  type: 'date',
  jsonPath: '.metadata.creationTimestamp',
};

/**
 * Builds a custom resource's columns. Supports a subset of JSONPath: fields, indexes and equality
 * filters.
 * Upstream: apiextensions-apiserver pkg/registry/customresource/tableconvertor/tableconvertor.go.
 */
export function readPrinterColumns(columns: readonly PrinterColumn[] = []): readonly Column[] {
  const described = columns.length > 0 ? columns : [agePrinterColumn];
  return [nameColumn, ...described.map(readColumn)];
}

function readColumn({ jsonPath, ...column }: PrinterColumn): Column {
  const path = parsePath(jsonPath);
  return {
    ...column,
    description:
      column.description ?? `Custom resource definition column (in JSONPath format): ${jsonPath}`,
    cell: (object, now) => toCell(column.type, path.reduce(selectSegment, object as unknown), now),
  };
}

/** A JSONPath segment: a field name, an index or an equality filter. */
type PathSegment = string | { readonly field: string; readonly is: string };

const filterPattern = /\[\?\(@\.([\w.-]+)\s*==\s*["']([^"']*)["']\)\]/;
const segmentPattern = new RegExp(
  `${filterPattern.source}|\\['([^']+)'\\]|\\[(-?\\d+)\\]|\\.?((?:\\\\.|[^.[\\]])+)`,
  'g',
);

function parsePath(path: string): PathSegment[] {
  return [...path.matchAll(segmentPattern)].map(([, field, is = '', quoted, index, name = '']) =>
    field ? { field, is } : (quoted ?? index ?? name.replaceAll('\\', '')),
  );
}

function selectSegment(value: unknown, segment: PathSegment): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  if (typeof segment === 'string') {
    if (Array.isArray(value)) return value.at(Number(segment));
    return Object.hasOwn(value, segment) ? value[segment as keyof typeof value] : undefined;
  }
  const entries: unknown[] = Array.isArray(value) ? value : [];
  return entries.find(
    (entry) => String(segment.field.split('.').reduce(selectSegment, entry)) === segment.is,
  );
}

/** Converts a value to a cell. Values of the wrong type become null. */
function toCell(type: string, value: unknown, now: number): Cell {
  if (value === undefined || value === null) return null;
  if (type === 'string') return typeof value === 'object' ? JSON.stringify(value) : String(value);
  if (type === 'date') return typeof value === 'string' ? formatDate(value, now) : null;
  if (type === 'boolean') return typeof value === 'boolean' ? value : null;
  if (typeof value !== 'number') return null;
  return type === 'integer' ? Math.trunc(value) : value;
}

function formatDate(text: string, now: number): string {
  try {
    return formatAge(text, now);
  } catch (error) {
    if (error instanceof RangeError) return '<invalid>';
    throw error;
  }
}
