// A deep copy of every argument would cost more than the cluster's own work, because a call often
// receives all Pods and reads a few fields of each. A lazy copy only copies the objects that are
// read, and remembers whether anything was written.
import { isObject } from '../declared/plain-values.ts';

/** An array or an object literal. */
export type Data = Record<PropertyKey, unknown>;

/** The copies that were made for one call's arguments, or for one result. */
export interface CopyGroup {
  /** Set once any copy in the group may differ from its original. */
  isModified: boolean;
  /** Returns the group's copy of a value, which is the same each time. */
  copy(value: unknown): unknown;
  /** Returns undefined for a value that hasn't been copied. */
  findCopy(value: unknown): object | undefined;
}

const { defineProperty, deleteProperty, getOwnPropertyDescriptor, preventExtensions } = Reflect;
const { hasOwn, keys } = Object;
const { isArray } = Array;
const ProxyClass = Proxy;

const handlerKey = Symbol('lazy copy');

/** Returns the LazyCopy behind a value, if it's the proxy of one. */
export function findLazyCopy(value: object): LazyCopy | undefined {
  return (value as { [handlerKey]?: LazyCopy })[handlerKey];
}

/** Copies an array, or an object's own fields, without their contents. */
export function copyShallow(value: object): Data {
  return (isArray(value) ? value.slice() : { ...value }) as Data;
}

/** Its `proxy` behaves like a deep copy of `original`. */
export class LazyCopy implements ProxyHandler<Data> {
  readonly proxy: Data;
  /** A shallow copy, which holds the original's children until the first write. */
  readonly fields: Data;
  sharesChildren = true;

  constructor(
    readonly original: object,
    readonly group: CopyGroup,
  ) {
    this.fields = copyShallow(original);
    this.proxy = new ProxyClass(this.fields, this);
  }

  get(fields: Data, key: PropertyKey, receiver: unknown): unknown {
    if (key === handlerKey) return receiver === this.proxy ? this : undefined;
    const value = fields[key];
    const isChild = isObject(value) && this.sharesChildren && hasOwn(fields, key);
    return isChild ? this.group.copy(value) : value;
  }

  getOwnPropertyDescriptor(fields: Data, key: PropertyKey): PropertyDescriptor | undefined {
    const property = getOwnPropertyDescriptor(fields, key);
    if (property && this.sharesChildren) property.value = this.group.copy(property.value);
    return property;
  }

  /** Assignments end up here too. */
  defineProperty(fields: Data, key: PropertyKey, property: PropertyDescriptor): boolean {
    this.prepareWrite();
    return defineProperty(fields, key, property);
  }

  deleteProperty(fields: Data, key: PropertyKey): boolean {
    this.prepareWrite();
    return deleteProperty(fields, key);
  }

  preventExtensions(fields: Data): boolean {
    this.prepareWrite();
    return preventExtensions(fields);
  }

  private prepareWrite(): void {
    if (!this.sharesChildren) return;
    for (const key of keys(this.fields)) this.fields[key] = this.group.copy(this.fields[key]);
    this.sharesChildren = false;
    this.group.isModified = true;
  }
}
