import { badRequest, type JsonPatchOperation } from 'course/kit';
import { Draft } from './draft.ts';
import { parsePointer } from './json-pointer.ts';
import { invalidOperationError, tooManyOperationsError } from './patch-errors.ts';
import { isSameJson } from './same-json.ts';

/** The same limit as in the real apiserver. */
const maxOperations = 10_000;
/**
 * Limits the total size that a patch's `copy` operations add. Otherwise a few operations could
 * double an object repeatedly.
 */
const maxCopiedCharacters = 3 * 1024 * 1024;

/**
 * Applies a JSON Patch to a copy of the document. Throws ApiError 422 if an operation can't be
 * applied, and 413 if there are too many.
 * Upstream: RFC 6902 and apiserver pkg/endpoints/handlers/patch.go, applyJSPatch.
 */
export function applyJsonPatch(
  document: unknown,
  operations: readonly JsonPatchOperation[],
): unknown {
  if (!Array.isArray(operations)) throw badRequest('a JSON patch must be a list of operations');
  if (operations.length > maxOperations)
    throw tooManyOperationsError(maxOperations, operations.length);
  const draft = new Draft(JSON.parse(JSON.stringify(document)));
  let copied = 0;
  const copy = (value: unknown) => {
    const text = JSON.stringify(value);
    copied += text.length;
    if (copied > maxCopiedCharacters) throw invalidOperationError('it copies too much');
    return JSON.parse(text);
  };
  for (const operation of operations as JsonPatchOperation[])
    applyOperation(draft, operation, copy);
  return draft.document;
}

function applyOperation(
  draft: Draft,
  operation: JsonPatchOperation,
  copy: (value: unknown) => unknown,
): void {
  const path = parsePointer(operation?.path);
  if (operation.op === 'add') draft.add(path, requireValue(operation));
  else if (operation.op === 'replace') draft.replace(path, requireValue(operation));
  else if (operation.op === 'remove') draft.remove(path);
  else if (operation.op === 'copy') draft.add(path, copy(draft.read(parsePointer(operation.from))));
  else if (operation.op === 'move') moveValue(draft, parsePointer(operation.from), path);
  else if (operation.op !== 'test')
    throw invalidOperationError(
      `there is no operation ${JSON.stringify((operation as { op: unknown }).op)}`,
    );
  else if (!isSameJson(readOrNull(draft, path), requireValue(operation)))
    throw invalidOperationError(`the test of "${operation.path}" failed`);
}

/**
 * Reads the value for a `test` operation. Upstream treats a missing field as null, so a client can
 * test for its absence.
 */
function readOrNull(draft: Draft, path: readonly string[]): unknown {
  return draft.isMissing(path) ? null : draft.read(path);
}

function moveValue(draft: Draft, from: readonly string[], path: readonly string[]): void {
  const value = draft.read(from);
  if (isSameJson(from, path)) return;
  if (isSameJson(from, path.slice(0, from.length)))
    throw invalidOperationError('a value cannot be moved into itself');
  draft.remove(from);
  draft.add(path, value);
}

function requireValue(operation: JsonPatchOperation & { value: unknown }): unknown {
  if (operation.value === undefined)
    throw invalidOperationError(`${operation.op} of "${operation.path}" needs a value`);
  // Clone it, because one value may be used in several places that later operations change
  // independently.
  return JSON.parse(JSON.stringify(operation.value));
}
