import {
  type BookmarkEvent,
  badRequest,
  type KubernetesList,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { dropGeneration } from '../../apiserver/defaults-and-validation/drop-generation.ts';
import { isBuiltIn } from '../../apiserver/registries/registries.ts';
import { normalizeEmptyFields } from '../../objects/empty-fields.ts';
import {
  type IncludeObject,
  type TableOptions,
  toBookmarkTable,
  toTable,
} from '../../objects/tables/to-table.ts';
import type { ApiCall } from '../api-call.ts';
import { createWarningHeaders, jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';
import { negotiateFormat, type ResponseFormat } from './response-format.ts';

export interface ResponseOptions {
  readonly status?: number;
  readonly warnings?: readonly string[];
}

/** Responds with an object in the format that the client requested. */
export function respondWithObject(
  call: ApiCall,
  object: Stored,
  { status, warnings }: ResponseOptions = {},
): WebResponse {
  const formatted = formatObject(call, readResponseFormat(call), object);
  return jsonResponse(formatted, status, createWarningHeaders(warnings));
}

/** Returns the response format that the client requested. Throws ApiError 400 or 406. */
export function readResponseFormat(call: ApiCall): ResponseFormat {
  const format = negotiateFormat(call.request.headers.accept);
  if (format === 'Table') readIncludeObject(call.query);
  return format;
}

/** Converts an object to a response format. */
export function formatObject(call: ApiCall, format: ResponseFormat, object: Stored): object {
  if (format === 'Table') return buildTable(call, [object], object.metadata.resourceVersion);
  return format === 'Object' ? toResponseObject(call, object) : toPartialMetadata(object);
}

/** Converts a bookmark to the same format as the watch's other events. */
export function formatBookmark(
  call: ApiCall,
  format: ResponseFormat,
  { metadata }: BookmarkEvent['object'],
) {
  const { resource } = call;
  const { apiVersion, kind } = resource;
  const bookmark = { kind, apiVersion, metadata } as Stored;
  if (format !== 'Table') return format === 'Object' ? bookmark : toPartialMetadata(bookmark);
  return toBookmarkTable(resource, bookmark, readTableOptions(call, metadata.resourceVersion));
}

/** Responds with a list in the format that the client requested. */
export function respondWithList(call: ApiCall, list: KubernetesList<Stored>): WebResponse {
  const format = readResponseFormat(call);
  const { metadata, items } = list;
  if (format === 'Object')
    return jsonResponse({ ...list, items: items.map((item) => toResponseObject(call, item)) });
  if (format === 'Table') {
    const table = buildTable(call, items, metadata.resourceVersion);
    return jsonResponse({ ...table, metadata });
  }
  const type = { kind: 'PartialObjectMetadataList', apiVersion: 'meta.k8s.io/v1' };
  return jsonResponse({ ...type, metadata, items: items.map(toPartialMetadata) });
}

/**
 * Prepares an object for a response. The registry bumps the generation on deletion even for
 * resources that don't have one, so it's dropped here.
 */
function toResponseObject({ resource }: ApiCall, object: Stored): object {
  const copy: Unstructured = { ...object };
  return normalizeEmptyFields(isBuiltIn(resource) ? dropGeneration(resource.resource, copy) : copy);
}

function toPartialMetadata({ metadata }: Stored): object {
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
}

const scaleType = { apiVersion: 'autoscaling/v1', kind: 'Scale' };

function buildTable(call: ApiCall, items: readonly Stored[], resourceVersion: string): object {
  const type = call.info.subresource === 'scale' ? scaleType : {};
  const options = readTableOptions(call, resourceVersion);
  const table = toTable({ ...call.resource, ...type }, items, options);
  if (options.includeObject !== 'Object') return table;
  const rows = table.rows.map((row, i) => ({ ...row, object: toResponseObject(call, items[i]!) }));
  return { ...table, rows };
}

function readTableOptions(call: ApiCall, resourceVersion: string): TableOptions {
  const includeObject = readIncludeObject(call.query);
  const now = call.apiserver.clock.now();
  const { definition } = call.resource;
  const printerColumns = definition && (definition.additionalPrinterColumns ?? []);
  return { now, includeObject, resourceVersion, ...(printerColumns && { printerColumns }) };
}

function readIncludeObject(query: URLSearchParams): IncludeObject {
  const value = query.get('includeObject') || 'Metadata';
  if (value === 'None' || value === 'Metadata' || value === 'Object') return value;
  throw badRequest(`invalid includeObject value: ${JSON.stringify(value)}`);
}
