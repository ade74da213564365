import { tellAge } from './age.ts';
import { type Cell, type Column, nameColumn } from './column.ts';

/** A column as a CustomResourceDefinition describes it. */
export interface PrinterColumn {
  readonly name: string;
  readonly type: string;
  /** Where the value stands: `.spec.replicas`, `.status.conditions[?(@.type=="Ready")].status`. */
  readonly jsonPath: string;
  readonly format?: string;
  readonly description?: string;
  readonly priority?: number;
}

/** What is shown of a custom resource that describes no columns. */
const agePrinterColumn: PrinterColumn = {
  name: 'Age',
  type: 'date',
  jsonPath: '.metadata.creationTimestamp',
};

/**
 * The columns of a custom resource. Of JSONPath, it knows fields, indexes and a filter for one value.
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
    cell: (object, now) => toCell(column.type, path.reduce(takeStep, object as unknown), now),
  };
}

/** A field, an index, or the entry that has this text in this field. */
type Step = string | { readonly field: string; readonly is: string };

const filter = /\[\?\(@\.([\w.-]+)\s*==\s*["']([^"']*)["']\)\]/;
const steps = new RegExp(
  `${filter.source}|\\['([^']+)'\\]|\\[(-?\\d+)\\]|\\.?((?:\\\\.|[^.[\\]])+)`,
  'g',
);

function parsePath(path: string): Step[] {
  return [...path.matchAll(steps)].map(([, field, is = '', quoted, index, name = '']) =>
    field ? { field, is } : (quoted ?? index ?? name.replaceAll('\\', '')),
  );
}

function takeStep(value: unknown, step: Step): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  if (typeof step === 'string') {
    if (Array.isArray(value)) return value.at(Number(step));
    return Object.hasOwn(value, step) ? value[step as keyof typeof value] : undefined;
  }
  const entries: unknown[] = Array.isArray(value) ? value : [];
  return entries.find((entry) => String(step.field.split('.').reduce(takeStep, entry)) === step.is);
}

/** A value of the wrong type is not shown. */
function toCell(type: string, value: unknown, now: number): Cell {
  if (value === undefined || value === null) return null;
  if (type === 'string') return typeof value === 'object' ? JSON.stringify(value) : String(value);
  if (type === 'date') return typeof value === 'string' ? tellDate(value, now) : null;
  if (type === 'boolean') return typeof value === 'boolean' ? value : null;
  if (typeof value !== 'number') return null;
  return type === 'integer' ? Math.trunc(value) : value;
}

function tellDate(text: string, now: number): string {
  try {
    return tellAge(text, now);
  } catch (error) {
    if (error instanceof RangeError) return '<invalid>';
    throw error;
  }
}
