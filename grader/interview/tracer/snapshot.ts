export type Kind = 'object' | 'array' | 'map' | 'set' | 'function';

/** A field or an item of a copy. A function's entries are what its calls returned or threw. */
export interface Entry {
  readonly key: unknown;
  /** A Copy, or a value that needs no copying. */
  readonly value: unknown;
}

/** An object as it was when a call started. */
export class Copy {
  readonly entries: Entry[] = [];
  constructor(
    readonly kind: Kind,
    readonly prototype: object | null = Object.prototype,
  ) {}
}

/** The prototypes of the student's classes. Instances of other classes are replaced with mocks. */
export const ownPrototypes = new Set<unknown>();

const maxEntries = 500;

/** A copy of a call's input, along with what the functions in that input returned. */
export class Snapshot {
  readonly root: Copy;
  /** False if the input is too large, or has something that can't be copied. */
  isComplete = true;
  private readonly copies = new Map<unknown, Copy>();
  private size = 0;

  constructor(input: object) {
    this.root = this.copy(input) as Copy;
  }

  /** Finds the mock of a function in the input, or of the method `key` of an object in it. */
  findMock(target: unknown, key?: unknown): Copy | undefined {
    const copy = this.copies.get(target);
    const found =
      key === undefined ? copy : copy?.entries.find((entry) => entry.key === key)?.value;
    return isMock(found) ? found : undefined;
  }

  hasMocks(target: unknown): boolean {
    const copy = this.copies.get(target);
    return (
      copy?.kind === 'function' ||
      (copy?.kind === 'object' && copy.entries.some(({ value }) => isMock(value)))
    );
  }

  record(mock: Copy, key: 'returns' | 'throws', value: unknown): void {
    mock.entries.push({ key, value: this.copy(value) });
  }

  private copy(value: unknown): unknown {
    if (++this.size > maxEntries || ArrayBuffer.isView(value)) this.isComplete = false;
    const kind = getKind(value);
    if (!kind || !this.isComplete) return value;
    // Two instances share their methods, but each needs its own mocks.
    if (kind !== 'function' && this.copies.has(value)) return this.copies.get(value);
    const prototype = Object.getPrototypeOf(value);
    const isOwn = !prototype || ownPrototypes.has(prototype);
    const copy = isOwn ? new Copy(kind, prototype) : new Copy(kind);
    this.copies.set(value, copy);
    try {
      const entries =
        kind === 'object' && !isOwn ? listMembers(value as object) : listEntries(value as object);
      for (const [key, item] of entries) {
        if (!this.isComplete) break;
        copy.entries.push({ key: getKind(key) ? this.copy(key) : key, value: this.copy(item) });
      }
    } catch {
      // A getter threw, which the real call may never notice.
      this.isComplete = false;
    }
    return copy;
  }
}

function isMock(value: unknown): value is Copy {
  return value instanceof Copy && value.kind === 'function';
}

/** Returns undefined for a value that's treated as a whole, such as a string or an error. */
export function getKind(value: unknown): Kind | undefined {
  if (typeof value === 'function') return 'function';
  if (typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) return 'array';
  if (value instanceof Error || value instanceof Date || value instanceof RegExp) return undefined;
  if (value instanceof Map) return 'map';
  return value instanceof Set ? 'set' : 'object';
}

export function listEntries(value: object): [unknown, unknown][] {
  if (value instanceof Map) return [...value];
  return Array.isArray(value) || value instanceof Set
    ? [...[...value].entries()]
    : Object.entries(value);
}

/** Lists an object's fields, along with the methods and getters of its class. */
function listMembers(value: object): [string, unknown][] {
  const keys = new Set(Object.getOwnPropertyNames(value));
  for (
    let owner = Object.getPrototypeOf(value);
    Object.getPrototypeOf(owner);
    owner = Object.getPrototypeOf(owner)
  )
    for (const key of Object.getOwnPropertyNames(owner)) if (key !== 'constructor') keys.add(key);
  return [...keys].map((key) => [key, Reflect.get(value, key)]);
}

/** Builds fresh objects from a snapshot, without the omitted entries. */
export class Restorer {
  /** Where in the input each restored object is, and what it held at first. */
  readonly origins = new Map<
    unknown,
    { readonly path: string; readonly entries: [unknown, unknown][] }
  >();
  private readonly restored = new Map<Copy, object>();

  constructor(
    private readonly omitted: ReadonlySet<Entry>,
    private readonly createMock: (copy: Copy, path: string) => object,
  ) {}

  restore(copy: unknown, path: string): unknown {
    if (!(copy instanceof Copy)) return copy;
    if (this.restored.has(copy)) return this.restored.get(copy);
    const { kind } = copy;
    if (kind === 'function') return this.createMock(copy, path);
    const object = kind === 'object' ? Object.create(copy.prototype) : new collections[kind]();
    const entries: [unknown, unknown][] = [];
    this.restored.set(copy, object);
    this.origins.set(object, { path, entries });
    for (const entry of copy.entries) {
      if (this.omitted.has(entry)) continue;
      const key = this.restore(entry.key, '');
      const value =
        entry.value instanceof Copy
          ? this.restore(entry.value, joinPath(path, kind, key))
          : entry.value;
      entries.push([key, value]);
      if (kind === 'map') object.set(key, value);
      else if (kind === 'set') object.add(value);
      else if (key !== '__proto__') object[key as string] = value;
      else
        Object.defineProperty(object, key, {
          value,
          enumerable: true,
          writable: true,
          configurable: true,
        });
    }
    return object;
  }
}

const collections: Record<'array' | 'map' | 'set', new () => object> = {
  array: Array,
  map: Map,
  set: Set,
};

export function joinPath(path: string, kind: Kind, key: unknown): string {
  if (kind === 'map') return `${path}.get(${formatLeaf(key)})`;
  if (path === '') return String(key);
  return isName(key) ? `${path}.${key}` : `${path}[${formatLeaf(key)}]`;
}

export function isName(key: unknown): key is string {
  return typeof key === 'string' && /^[a-zǂ_$][\w$]*$/i.test(key);
}

export function formatLeaf(value: unknown): string {
  if (typeof value === 'string' || value instanceof Date) return JSON.stringify(value);
  if (!(value instanceof Error)) return getKind(value) ? '[object]' : String(value);
  const { code, reason } = value as { code?: unknown; reason?: unknown };
  return `${value.name}(${[code, reason].filter(Boolean).join(' ') || JSON.stringify(value.message)})`;
}
