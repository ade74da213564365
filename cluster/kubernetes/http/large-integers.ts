import { badRequest } from 'course/kit';
import { crdResource } from '../apiserver/catalog/built-in.ts';
import { formatRounding, isRounded } from '../objects/decoding/rounded-integer.ts';
import type { ApiCall } from './api-call.ts';
import { readBody } from './read-body.ts';

/** Matches every integer beyond 2^53, in JSON or YAML, so that other bodies aren't parsed twice. */
const longNumber = /\d[\d_]{15}|0x[\da-f_]{14}/i;

/** A schema's bounds are floats in the real apiserver too, so it rounds them the same way. */
const schemaBound = /[./](maximum|minimum|multipleOf)$/;

/**
 * Throws ApiError 400 if a write has an integer that would be stored as a different one. A CRD only
 * gets a warning, because generated schemas often mention the limits of int64.
 */
export function checkLargeIntegers(call: ApiCall): void {
  const { info, request, resource } = call;
  const isWrite = ['create', 'update', 'patch'].includes(info.verb) && info.subresource !== 'proxy';
  if (!isWrite || !longNumber.test(request.body)) return;
  const isCrd = resource.group === crdResource.group;
  for (const [path, digits] of findRoundedIntegers(parseKeepingDigits(readBody(call).body), '')) {
    const problem = formatRounding(path, digits);
    if (!isCrd)
      throw badRequest(`${problem}. Use a smaller number, or a string if the field allows it`);
    if (!schemaBound.test(path)) call.warn([problem]);
  }
}

/** Parses JSON, with a bigint for each integer that a number would change. */
function parseKeepingDigits(body: string): unknown {
  try {
    return JSON.parse(body, (_, value, { source = '' }: { source?: string } = {}) =>
      isRounded(source) ? BigInt(source) : value,
    );
  } catch {
    // The body is protobuf or malformed, and its decoder reports the errors.
    return undefined;
  }
}

function* findRoundedIntegers(value: unknown, path: string): Iterable<[string, string]> {
  if (typeof value === 'bigint') yield [path, String(value)];
  if (typeof value !== 'object' || value === null) return;
  for (const [key, each] of Object.entries(value)) {
    if (!Array.isArray(value)) yield* findRoundedIntegers(each, path ? `${path}.${key}` : key);
    else if (path) yield* findRoundedIntegers(each, `${path}[${key}]`);
    // A body that is a list is a JSON patch, whose operations name their fields.
    else yield* findRoundedIntegers(each?.value, String(each?.path));
  }
}
