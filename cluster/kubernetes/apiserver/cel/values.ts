import { type CelInput, isCelError, isCelList, isCelMap, isCelUint } from '@bufbuild/cel';
import { isObject } from 'course/kit';

/** Plain JSON as expressions see it: whole numbers are of the type `int`. */
export function toInput(value: unknown): CelInput {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (Array.isArray(value)) return value.map(toInput);
  if (!isObject(value)) return null;
  const fields = Object.entries(value).filter(([, each]) => each !== undefined);
  return new Map(fields.map(([name, each]) => [name, toInput(each)]));
}

/** A map whose values are made when they are looked at. */
export class LazyMap extends Map<string, CelInput> {
  readonly #make: Readonly<Record<string, () => unknown>>;

  constructor(make: Readonly<Record<string, () => unknown>>) {
    super(Object.keys(make).map((name) => [name, null]));
    this.#make = make;
  }

  override get(name: string): CelInput | undefined {
    return this.has(name) ? toInput(this.#make[name]!()) : undefined;
  }
}

/** What an expression has given, as plain JSON. Throws its error. */
export function toPlain(value: unknown): unknown {
  if (isCelError(value)) throw new Error(tellError(value.message));
  if (typeof value === 'bigint') return Number(value);
  if (isCelUint(value)) return Number(value.value);
  if (isCelList(value)) return [...value].map(toPlain);
  if (isCelMap(value))
    return Object.fromEntries([...value].map(([k, v]) => [String(k), toPlain(v)]));
  return value;
}

/** In the words of Go's library, where ours has others. */
function tellError(message: string): string {
  return message
    .replace(/^field not found: /, 'no such key: ')
    .replace(/^index (-?\d+) out of bounds.*/, 'index out of bounds: $1');
}
