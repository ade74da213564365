import { isObject } from 'course/kit';
import { formatPointer, readIndex, readValue } from './json-pointer.ts';
import { refuseOperation } from './refusals.ts';

type Fields = Record<string, unknown>;

/**
 * A document that is changed in place: a patch can have thousands of operations, and a copy for each would take too long. What it
 * is given belongs to it from then on. Throws ApiError 422 for what does not fit.
 */
export class Draft {
  #document: unknown;

  constructor(document: unknown) {
    this.#document = document;
  }

  /** What it has become. */
  get document(): unknown {
    return this.#document;
  }

  read(names: readonly string[]): unknown {
    return readValue(this.#document, names);
  }

  /** Whether a pointer leads to an object that lacks only the last name. */
  isMissing(names: readonly string[]): boolean {
    const parent = names.length > 0 && this.read(names.slice(0, -1));
    return isObject(parent) && !Object.hasOwn(parent, names.at(-1)!);
  }

  /** Adds a value: into a list before the entry of that number, or at its end with `-`. */
  add(names: readonly string[], value: unknown): void {
    const [parent, name] = this.#findParent(names);
    if (!Array.isArray(parent)) {
      this.#set(parent, name, value);
      return;
    }
    const index = name === '-' ? parent.length : readIndex(name, parent.length + 1);
    if (!(index <= parent.length))
      throw refuseOperation(`${formatPointer(names)} is outside of the list`);
    parent.splice(index, 0, value);
  }

  /** Puts another value in a place. A field that is missing is added, as upstream does against the RFC. */
  replace(names: readonly string[], value: unknown): void {
    const [parent, name] = this.#findParent(names);
    if (!Array.isArray(parent)) {
      this.#set(parent, name, value);
      return;
    }
    this.read(names);
    parent[readIndex(name, parent.length)] = value;
  }

  remove(names: readonly string[]): void {
    this.read(names);
    if (names.length === 0) throw refuseOperation('the whole object cannot be removed');
    const [parent, name] = this.#findParent(names);
    if (Array.isArray(parent)) parent.splice(readIndex(name, parent.length), 1);
    else delete parent?.[name];
  }

  /** The object or list around a place; undefined around the document itself. */
  #findParent(names: readonly string[]): [Fields | unknown[] | undefined, string] {
    if (names.length === 0) return [undefined, ''];
    const above = names.slice(0, -1);
    const parent = this.read(above);
    if (Array.isArray(parent) || isObject(parent))
      return [parent as Fields | unknown[], names.at(-1)!];
    throw refuseOperation(`${formatPointer(above)} is neither an object nor a list`);
  }

  #set(parent: Fields | undefined, name: string, value: unknown): void {
    if (!parent) this.#document = value;
    // Not by an assignment, for which `__proto__` is no name like any other.
    else
      Object.defineProperty(parent, name, {
        value,
        writable: true,
        enumerable: true,
        configurable: true,
      });
  }
}
