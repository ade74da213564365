import {
  type BookmarkEvent,
  badRequest,
  type KubernetesList,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { dropGeneration } from '../../apiserver/defaults-and-validation/uncounted.ts';
import { isBuiltIn } from '../../apiserver/registries/registries.ts';
import { writeEmptyFields } from '../../objects/empty-fields.ts';
import {
  type IncludeObject,
  type TableOptions,
  toBookmarkTable,
  toTable,
} from '../../objects/tables/to-table.ts';
import { answerObject, writeWarnings } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import type { WebAnswer } from '../web-request.ts';
import { chooseForm, type Form } from './forms.ts';

/** What an answer says besides its object. */
export interface Remarks {
  readonly status?: number;
  readonly warnings?: readonly string[];
}

/** Answers with an object in the form that the client wants. */
export function answerStored(
  call: ApiCall,
  object: Stored,
  { status, warnings }: Remarks = {},
): WebAnswer {
  const presented = presentObject(call, readForm(call), object);
  return answerObject(presented, status, writeWarnings(warnings));
}

/** In which form a client wants its answer. Throws ApiError 400 and 406. */
export function readForm(call: ApiCall): Form {
  const form = chooseForm(call.request.headers.accept);
  if (form === 'Table') readAmount(call.query);
  return form;
}

/** An object in a form. */
export function presentObject(call: ApiCall, form: Form, object: Stored): object {
  if (form === 'Table') return makeTable(call, [object], object.metadata.resourceVersion);
  return form === 'Object' ? writeObject(call, object) : leaveMetadata(object);
}

/** A bookmark in the form of the objects around it. */
export function presentBookmark(call: ApiCall, form: Form, { metadata }: BookmarkEvent['object']) {
  const { resource } = call;
  const { apiVersion, kind } = resource;
  const bookmark = { kind, apiVersion, metadata } as Stored;
  if (form !== 'Table') return form === 'Object' ? bookmark : leaveMetadata(bookmark);
  return toBookmarkTable(resource, bookmark, readTableOptions(call, metadata.resourceVersion));
}

/** Answers with a list in the form that the client wants. */
export function answerList(call: ApiCall, list: KubernetesList<Stored>): WebAnswer {
  const form = readForm(call);
  const { metadata, items } = list;
  if (form === 'Object')
    return answerObject({ ...list, items: items.map((item) => writeObject(call, item)) });
  if (form === 'Table') {
    const table = makeTable(call, items, metadata.resourceVersion);
    return answerObject({ ...table, metadata });
  }
  const type = { kind: 'PartialObjectMetadataList', apiVersion: 'meta.k8s.io/v1' };
  return answerObject({ ...type, metadata, items: items.map(leaveMetadata) });
}

/** A registry counts a deletion as a generation, even for a resource that has none. */
function writeObject({ resource }: ApiCall, object: Stored): object {
  const all: Unstructured = { ...object };
  return writeEmptyFields(isBuiltIn(resource) ? dropGeneration(resource.resource, all) : all);
}

function leaveMetadata({ metadata }: Stored): object {
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
}

const scaleType = { apiVersion: 'autoscaling/v1', kind: 'Scale' };

function makeTable(call: ApiCall, items: readonly Stored[], resourceVersion: string): object {
  const type = call.info.subresource === 'scale' ? scaleType : {};
  const options = readTableOptions(call, resourceVersion);
  const table = toTable({ ...call.resource, ...type }, items, options);
  if (options.includeObject !== 'Object') return table;
  const rows = table.rows.map((row, i) => ({ ...row, object: writeObject(call, items[i]!) }));
  return { ...table, rows };
}

function readTableOptions(call: ApiCall, resourceVersion: string): TableOptions {
  const includeObject = readAmount(call.query);
  const now = call.door.clock.now();
  const { definition } = call.resource;
  const printerColumns = definition && (definition.additionalPrinterColumns ?? []);
  return { now, includeObject, resourceVersion, ...(printerColumns && { printerColumns }) };
}

function readAmount(query: URLSearchParams): IncludeObject {
  const asked = query.get('includeObject') || 'Metadata';
  if (asked === 'None' || asked === 'Metadata' || asked === 'Object') return asked;
  throw badRequest(`invalid includeObject value: ${JSON.stringify(asked)}`);
}
