import { isObject } from 'course/kit';
import { formatPointer, parseIndex, readValue } from './json-pointer.ts';
import { invalidOperationError } from './patch-errors.ts';

type Fields = Record<string, unknown>;

/**
 * A JSON document that is edited in place, because a patch can have thousands of operations and
 * copying for each would be too slow. Takes ownership of every value passed to it. Throws ApiError
 * 422 if an operation can't be applied.
 */
export class Draft {
  #document: unknown;

  constructor(document: unknown) {
    this.#document = document;
  }

  /** The document with all edits so far. */
  get document(): unknown {
    return this.#document;
  }

  read(path: readonly string[]): unknown {
    return readValue(this.#document, path);
  }

  /** Checks whether the path's parent is an object that lacks the last segment. */
  isMissing(path: readonly string[]): boolean {
    const parent = path.length > 0 && this.read(path.slice(0, -1));
    return isObject(parent) && !Object.hasOwn(parent, path.at(-1)!);
  }

  /** Adds a value. In an array, inserts it before the given index, or appends it for `-`. */
  add(path: readonly string[], value: unknown): void {
    const [parent, name] = this.#findParent(path);
    if (!Array.isArray(parent)) {
      this.#set(parent, name, value);
      return;
    }
    const index = name === '-' ? parent.length : parseIndex(name, parent.length + 1);
    if (!(index <= parent.length))
      throw invalidOperationError(`${formatPointer(path)} is outside of the list`);
    parent.splice(index, 0, value);
  }

  /** Replaces a value. Like upstream, and contrary to the RFC, adds the field if it's missing. */
  replace(path: readonly string[], value: unknown): void {
    const [parent, name] = this.#findParent(path);
    if (!Array.isArray(parent)) {
      this.#set(parent, name, value);
      return;
    }
    this.read(path);
    parent[parseIndex(name, parent.length)] = value;
  }

  remove(path: readonly string[]): void {
    this.read(path);
    if (path.length === 0) throw invalidOperationError('the whole object cannot be removed');
    const [parent, name] = this.#findParent(path);
    if (Array.isArray(parent)) parent.splice(parseIndex(name, parent.length), 1);
    else delete parent?.[name];
  }

  /**
   * Returns the object or array that contains the path (undefined for the root), and the last
   * segment.
   */
  #findParent(path: readonly string[]): [Fields | unknown[] | undefined, string] {
    if (path.length === 0) return [undefined, ''];
    const parentPath = path.slice(0, -1);
    const parent = this.read(parentPath);
    if (Array.isArray(parent) || isObject(parent))
      return [parent as Fields | unknown[], path.at(-1)!];
    throw invalidOperationError(`${formatPointer(parentPath)} is neither an object nor a list`);
  }

  #set(parent: Fields | undefined, name: string, value: unknown): void {
    if (!parent) this.#document = value;
    // A plain assignment would treat `__proto__` specially.
    else
      Object.defineProperty(parent, name, {
        value,
        writable: true,
        enumerable: true,
        configurable: true,
      });
  }
}
