import type { ApiResource, Pod, Stored } from 'course/kit';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import type { Cell, Column } from './column.ts';
import { type PrinterColumn, readPrinterColumns } from './custom-columns.ts';
import { findColumns } from './resource-columns.ts';

/** What each row embeds: nothing, the object's metadata or the full object. */
export type IncludeObject = 'None' | 'Metadata' | 'Object';

/** `now` is in milliseconds. */
export interface TableOptions {
  readonly now: number;
  readonly includeObject: IncludeObject;
  /** The list's metadata. */
  readonly resourceVersion?: string;
  readonly continue?: string;
  readonly remainingItemCount?: number;
  /** For a custom resource, the columns from its CRD. */
  readonly printerColumns?: readonly PrinterColumn[];
}

/** A `meta.k8s.io/v1` Table. */
export interface Table {
  readonly kind: 'Table';
  readonly apiVersion: 'meta.k8s.io/v1';
  readonly metadata: object;
  readonly columnDefinitions: readonly ColumnDefinition[];
  readonly rows: readonly TableRow[];
}

/** A column as it's sent to clients. Priority 1 is shown only with `-o wide`. */
export type ColumnDefinition = Required<Omit<Column, 'cell'>>;

/** A resource to display. An alternate version uses the columns of the stored version. */
type TableResource = ApiResource & Pick<ServedResource, 'otherVersion'>;

export interface TableRow {
  readonly cells: readonly Cell[];
  readonly conditions?: readonly object[];
  readonly object: Partial<Stored> | null;
}

/**
 * Builds the Table that `kubectl get` requests.
 * Upstream: apiserver pkg/endpoints/handlers/response.go, asTable, and kubernetes
 * pkg/printers/tablegenerator.go.
 */
export function toTable(
  resource: TableResource,
  items: readonly Stored[],
  { now, includeObject, printerColumns, ...metadata }: TableOptions,
): Table {
  const { otherVersion } = resource;
  const columns =
    findColumns(otherVersion?.storageResource ?? resource) ?? readPrinterColumns(printerColumns);
  const toStoredVersion = (item: Stored) =>
    (otherVersion ? otherVersion.write({ ...item }) : item) as Stored;
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: columns.map(toColumnDefinition),
    rows: items.map((item) => {
      const stored = toStoredVersion(item);
      return {
        cells: columns.map((column) => column.cell(stored, now)),
        ...(resource.kind === 'Pod' && getRowConditions(item as Pod)),
        object: getRowObject(resource, item, includeObject),
      };
    }),
  };
}

/** Formats a watch bookmark as a Table with one row of empty cells. */
export function toBookmarkTable(
  resource: ApiResource,
  bookmark: Stored,
  options: TableOptions,
): Table {
  const table = toTable(resource, [], options);
  const cells = table.columnDefinitions.map(() => '');
  return {
    ...table,
    rows: [{ cells, object: getRowObject(resource, bookmark, options.includeObject) }],
  };
}

function toColumnDefinition({ cell: _, ...column }: Column): ColumnDefinition {
  return { format: '', description: '', priority: 0, ...column };
}

function getRowObject(
  { apiVersion, kind }: ApiResource,
  item: Stored,
  includeObject: IncludeObject,
) {
  if (includeObject === 'None') return null;
  if (includeObject === 'Object') return { ...item, apiVersion, kind };
  const { metadata } = item;
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
}

const completionMessages: Readonly<Record<string, string>> = {
  Succeeded: 'The pod has completed successfully.',
  Failed: 'The pod failed.',
};

/** Adds a Completed condition to a finished Pod's row, so that clients can de-emphasize it. */
function getRowConditions({ status }: Pod): Pick<TableRow, 'conditions'> {
  const reason = status?.phase ?? '';
  const message = completionMessages[reason];
  return message ? { conditions: [{ type: 'Completed', status: 'True', reason, message }] } : {};
}
