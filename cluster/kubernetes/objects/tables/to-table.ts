import type { ApiResource, Pod, Stored } from 'course/kit';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import type { Cell, Column } from './column.ts';
import { type PrinterColumn, readPrinterColumns } from './custom-columns.ts';
import { findColumns } from './resource-columns.ts';

/** What comes with each row: nothing, the object's metadata, or the object. */
export type IncludeObject = 'None' | 'Metadata' | 'Object';

/** How a table is made. `now` is in milliseconds. */
export interface TableOptions {
  readonly now: number;
  readonly includeObject: IncludeObject;
  /** Of the list that is shown. */
  readonly resourceVersion?: string;
  readonly continue?: string;
  readonly remainingItemCount?: number;
  /** Of a custom resource: what its definition wants to be shown. */
  readonly printerColumns?: readonly PrinterColumn[];
}

/** Objects as a table for people, `meta.k8s.io/v1`. */
export interface Table {
  readonly kind: 'Table';
  readonly apiVersion: 'meta.k8s.io/v1';
  readonly metadata: object;
  readonly columnDefinitions: readonly ColumnDefinition[];
  readonly rows: readonly TableRow[];
}

/** A column as the clients see it. Those with priority 1 are shown only with `-o wide`. */
export type ColumnDefinition = Required<Omit<Column, 'cell'>>;

/** A resource whose objects are shown. Those of another version look like the stored ones. */
type ShownResource = ApiResource & Pick<ServedResource, 'otherVersion'>;

/** An object in a table. */
export interface TableRow {
  readonly cells: readonly Cell[];
  readonly conditions?: readonly object[];
  readonly object: Partial<Stored> | null;
}

/**
 * The table that `kubectl get` asks for. Upstream: apiserver pkg/endpoints/handlers/response.go, asTable, and
 * kubernetes pkg/printers/tablegenerator.go.
 */
export function toTable(
  resource: ShownResource,
  items: readonly Stored[],
  { now, includeObject, printerColumns, ...metadata }: TableOptions,
): Table {
  const { otherVersion } = resource;
  const columns =
    findColumns(otherVersion?.storageResource ?? resource) ?? readPrinterColumns(printerColumns);
  const show = (item: Stored) => (otherVersion ? otherVersion.write({ ...item }) : item) as Stored;
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: columns.map(defineColumn),
    rows: items.map((item) => {
      const shown = show(item);
      return {
        cells: columns.map((column) => column.cell(shown, now)),
        ...(resource.kind === 'Pod' && tellEnd(item as Pod)),
        object: include(resource, item, includeObject),
      };
    }),
  };
}

/** How far a watch is, in the form of its other events: the cells of the one row are empty. */
export function toBookmarkTable(
  resource: ApiResource,
  bookmark: Stored,
  options: TableOptions,
): Table {
  const table = toTable(resource, [], options);
  const cells = table.columnDefinitions.map(() => '');
  return {
    ...table,
    rows: [{ cells, object: include(resource, bookmark, options.includeObject) }],
  };
}

function defineColumn({ cell: _, ...column }: Column): ColumnDefinition {
  return { format: '', description: '', priority: 0, ...column };
}

function include({ apiVersion, kind }: ApiResource, item: Stored, what: IncludeObject) {
  if (what === 'None') return null;
  if (what === 'Object') return { ...item, apiVersion, kind };
  const { metadata } = item;
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
}

const ends: Readonly<Record<string, string>> = {
  Succeeded: 'The pod has completed successfully.',
  Failed: 'The pod failed.',
};

/** A Pod that has ended matters less to people, and clients may show that. */
function tellEnd({ status }: Pod): Pick<TableRow, 'conditions'> {
  const reason = status?.phase ?? '';
  const message = ends[reason];
  return message ? { conditions: [{ type: 'Completed', status: 'True', reason, message }] } : {};
}
