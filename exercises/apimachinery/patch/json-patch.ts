import { badRequest, type JsonPatchOperation } from 'course/kit';
import { Draft } from './draft.ts';
import { parsePointer } from './json-pointer.ts';
import { refuseManyOperations, refuseOperation } from './refusals.ts';
import { isSameJson } from './same-json.ts';

/** As many as the real server takes. */
const mostOperations = 10_000;
/** How much all copies of one patch may add. Few operations could otherwise double an object again and again. */
const maxCopiedCharacters = 3 * 1024 * 1024;

/**
 * A copy of the document after all operations, one after the other. Throws ApiError 422 if one of them does not fit, 413 for too many.
 * Upstream: RFC 6902 and apiserver pkg/endpoints/handlers/patch.go, applyJSPatch.
 */
export function applyOperations(
  document: unknown,
  operations: readonly JsonPatchOperation[],
): unknown {
  if (!Array.isArray(operations)) throw badRequest('a JSON patch must be a list of operations');
  if (operations.length > mostOperations)
    throw refuseManyOperations(mostOperations, operations.length);
  const draft = new Draft(JSON.parse(JSON.stringify(document)));
  let copied = 0;
  const copy = (value: unknown) => {
    const text = JSON.stringify(value);
    copied += text.length;
    if (copied > maxCopiedCharacters) throw refuseOperation('it copies too much');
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
    throw refuseOperation(
      `there is no operation ${JSON.stringify((operation as { op: unknown }).op)}`,
    );
  else if (!isSameJson(readTested(draft, path), requireValue(operation)))
    throw refuseOperation(`the test of "${operation.path}" failed`);
}

/** Upstream takes a missing field for null, so a client can test that there is none. */
function readTested(draft: Draft, path: readonly string[]): unknown {
  return draft.isMissing(path) ? null : draft.read(path);
}

function moveValue(draft: Draft, from: readonly string[], path: readonly string[]): void {
  const value = draft.read(from);
  if (isSameJson(from, path)) return;
  if (isSameJson(from, path.slice(0, from.length)))
    throw refuseOperation('a value cannot be moved into itself');
  draft.remove(from);
  draft.add(path, value);
}

function requireValue(operation: JsonPatchOperation & { value: unknown }): unknown {
  if (operation.value === undefined)
    throw refuseOperation(`${operation.op} of "${operation.path}" needs a value`);
  // It can stand in several places, and later operations change each on its own.
  return JSON.parse(JSON.stringify(operation.value));
}
