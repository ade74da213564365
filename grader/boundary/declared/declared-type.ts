/**
 * A runtime description of a type that a stub declares, covering only the course's own types. Null
 * means that the value passes through unchanged: a string, a number, a Kubernetes object or
 * free-form JSON.
 */
export type DeclaredType = DataType | CollectionType | UnionType | FunctionType | LiveType | null;

/** The types of a stub's exports, by name. */
export type DeclaredExports = Readonly<Record<string, DeclaredType>>;

/** An object without methods. */
export interface DataType {
  readonly kind: 'data';
  /** Shared by all types that have the same field names. */
  readonly id: string;
  readonly fields: Readonly<Record<string, Field>>;
  /** True if the learner's code both receives and returns values of this type. */
  readonly goesBothWays: boolean;
  /**
   * True for a request to the apiserver or etcd. It's converted to an object literal too, but keeps
   * all its fields.
   */
  readonly isRequest: boolean;
}

export interface Field {
  readonly type: DeclaredType;
  readonly isOptional: boolean;
  /** True if a value without this field doesn't match the type. */
  readonly isNeeded: boolean;
  /**
   * The field's possible values, if it has a literal type. They discriminate the members of a
   * union.
   */
  readonly literals?: readonly unknown[];
}

/** An array, iterable, record, map or set, with the type of its items or values. */
export interface CollectionType {
  readonly kind: 'list' | 'iterable' | 'record' | 'map' | 'set';
  readonly item: DeclaredType;
}

export interface UnionType {
  readonly kind: 'union';
  readonly members: readonly NonNullable<DeclaredType>[];
}

/** A function or a class. The result of a class is its instance. */
export interface FunctionType {
  readonly kind: 'function';
  readonly parameters: readonly DeclaredType[];
  readonly result: DeclaredType;
}

/**
 * An object that can't be copied, because it has methods or contains something that does. `item` is
 * set for an array of such objects.
 */
export interface LiveType {
  readonly kind: 'live';
  readonly members: DeclaredExports;
  readonly item?: DeclaredType;
  /** True for an object that the course provides to the learner's file, such as a clock. */
  readonly isProvided?: boolean;
}

/** Whether a value is going `out` of the learner's code or `in` to it. */
export type Direction = 'out' | 'in';

/** Arguments travel in the opposite direction from their function. */
export const opposite = { out: 'in', in: 'out' } as const;
