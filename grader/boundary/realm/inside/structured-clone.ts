import { createError, errorTypes } from './errors.ts';

/** Maps each object to its copy, so that shared references and cycles are preserved. */
type Copies = Map<object, object>;
type Properties = Record<string, unknown>;
type ViewClass = new (memory: unknown, offset: number, length: number) => object;

/** The realm's implementation of `structuredClone`. */
export function structuredClone(value: unknown): unknown {
  return clone(value, new Map());
}

function clone(value: unknown, copies: Copies): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw dataCloneError(value);
  if (typeof value !== 'object' || value === null) return value;
  return copies.get(value) ?? copyObject(value, copies);
}

function copyObject(value: object, copies: Copies): object {
  // Record the copy before cloning its contents, because they may refer back to the original.
  const remember = <Copy extends object>(copy: Copy): Copy => {
    copies.set(value, copy);
    return copy;
  };
  if (Array.isArray(value)) return copyProperties(value, remember(new Array(value.length)), copies);
  if (Object.getPrototypeOf(value) === Object.prototype)
    return copyProperties(value, remember({}), copies);
  if (value instanceof Map) return copyMap(value, remember(new Map()), copies);
  if (value instanceof Set) return copySet(value, remember(new Set()), copies);
  if (value instanceof Date) return remember(new Date(value));
  if (value instanceof RegExp) return remember(new RegExp(value));
  if (value instanceof Error) return copyError(value, remember(createErrorShell(value)), copies);
  if (value instanceof ArrayBuffer) return remember(value.slice(0));
  if (ArrayBuffer.isView(value)) return remember(copyView(value, copies));
  if (value instanceof Promise || value instanceof WeakMap || value instanceof WeakSet)
    throw dataCloneError(value);
  return copyProperties(value, remember({}), copies);
}

function copyProperties<Copy extends object>(value: object, copy: Copy, copies: Copies): Copy {
  for (const key of Object.keys(value)) {
    const cloned = clone((value as Properties)[key], copies);
    // Plain assignment would set the prototype.
    if (key === '__proto__') Object.defineProperty(copy, key, { ...dataDescriptor, value: cloned });
    else (copy as Properties)[key] = cloned;
  }
  return copy;
}
const dataDescriptor = { writable: true, enumerable: true, configurable: true };

function copyMap(map: Map<unknown, unknown>, copy: typeof map, copies: Copies): typeof map {
  for (const [key, value] of map) copy.set(clone(key, copies), clone(value, copies));
  return copy;
}

function copySet(set: Set<unknown>, copy: typeof set, copies: Copies): typeof set {
  for (const item of set) copy.add(clone(item, copies));
  return copy;
}

/** Creates an error of the same built-in class, without the original's stack and cause. */
function createErrorShell(error: Error): Error {
  const type = errorTypes[error.name] ?? Error;
  return new type(error.message, 'cause' in error ? { cause: undefined } : {});
}

function copyError(error: Error, copy: Error, copies: Copies): Error {
  copy.stack = error.stack;
  if ('cause' in error) copy.cause = clone(error.cause, copies);
  return copy;
}

/**
 * Copies a typed array or DataView along with its underlying buffer, which other views may share.
 */
function copyView(view: ArrayBufferView, copies: Copies): object {
  // A Buffer's tag is Uint8Array, so it's cloned as one, as in Node.
  const type = (view as Uint8Array)[Symbol.toStringTag];
  const View = (globalThis as unknown as Record<string, ViewClass>)[type]!;
  const length = view instanceof DataView ? view.byteLength : (view as Uint8Array).length;
  return new View(clone(view.buffer, copies), view.byteOffset, length);
}

function dataCloneError(value: unknown): Error {
  return createError('DataCloneError', `${String(value)} could not be cloned.`);
}
