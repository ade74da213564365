import { deepEqual, isObject, type Unstructured } from 'course/kit';
import {
  type ApiField,
  type ApiType,
  findFieldType,
  findKindType,
  listFields,
} from '#apimachinery';

type Fields = Record<string, unknown>;

/** What Go writes for a field without a value. For other types it is null. */
const zeros: Readonly<Record<string, unknown>> = {
  string: '',
  bool: false,
  int32: 0,
  int64: 0,
  double: 0,
  IntOrString: 0,
  Quantity: '0',
};

/**
 * An object with the empty fields that the real server writes (`status: {}`), and without the others (`readyReplicas: 0`). Only
 * clients see this form: the parts of the cluster get objects as they are stored. Upstream: the JSON tags of kubernetes api types.go.
 */
export function writeEmptyFields<T extends Unstructured>(object: T): T {
  const type = findOwnType(object);
  return type ? (writeFields(object, type) as T) : object;
}

/** What a client sends back, with each field as it is stored if only its empty fields differ. So reading and writing changes nothing. */
export function keepEmptyFields(sent: Unstructured, stored: Unstructured): Unstructured {
  const type = findOwnType(stored);
  return type ? keepFields(sent, stored, type) : sent;
}

function findOwnType({ apiVersion = '', kind = '' }: Unstructured): ApiType | undefined {
  const type = findKindType(apiVersion, kind);
  // A custom resource can be called Status.
  return type?.name.startsWith(apiVersion) ? type : undefined;
}

function writeFields(object: Fields, type: ApiType): Fields {
  const fields = listFields(type);
  const written: Fields = {};
  for (const name of Object.keys(object)) {
    const field = fields.get(name);
    const value = field && writeField(object[name], field);
    if (value !== undefined) written[name] = value;
  }
  for (const field of listAlwaysWritten(type)) written[field.name] ??= writeField(undefined, field);
  return written;
}

const alwaysWritten = new Map<ApiType, readonly ApiField[]>();

function listAlwaysWritten(type: ApiType): readonly ApiField[] {
  const found =
    alwaysWritten.get(type) ?? [...listFields(type).values()].filter((it) => it.isAlwaysWritten);
  alwaysWritten.set(type, found);
  return found;
}

/** Undefined for a field that is left out. */
function writeField(value: unknown, field: ApiField): unknown {
  const type = findFieldType(field);
  if (isEmpty(value, field)) return field.isAlwaysWritten ? writeZero(field, type) : undefined;
  if (!type) return value;
  const write = (each: unknown) => (isObject(each) ? writeFields(each, type) : each);
  if (field.shape === 'one') return write(value);
  if (Array.isArray(value)) return value.map(write);
  return Object.fromEntries(Object.entries(value as Fields).map(([key, it]) => [key, write(it)]));
}

function isEmpty(value: unknown, { shape, type, isPointer }: ApiField): boolean {
  if (value === undefined || value === null) return true;
  if (shape !== 'one') return Object.keys(value).length === 0;
  return !isPointer && value === zeros[type];
}

function writeZero(field: ApiField, type: ApiType | undefined): unknown {
  if (field.shape !== 'one' || field.isPointer) return null;
  return type ? writeFields({}, type) : (zeros[field.type] ?? null);
}

function keepFields(sent: Fields, stored: Fields, type: ApiType): Fields {
  const kept = { ...sent };
  for (const name of new Set([...Object.keys(sent), ...Object.keys(stored)])) {
    const field = listFields(type).get(name);
    const value = field ? keepField(sent[name], stored[name], field) : sent[name];
    if (value === undefined) delete kept[name];
    else kept[name] = value;
  }
  return kept;
}

function keepField(sent: unknown, stored: unknown, field: ApiField): unknown {
  if (deepEqual(writeField(sent, field), writeField(stored, field))) return stored;
  const type = findFieldType(field);
  if (!type || field.shape === 'map') return sent;
  const keep = (next: unknown, old: unknown) =>
    isObject(next) ? keepFields(next, isObject(old) ? old : {}, type) : next;
  if (!Array.isArray(sent)) return keep(sent, stored);
  return sent.map((each, i) => keep(each, Array.isArray(stored) ? stored[i] : undefined));
}
