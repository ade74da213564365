/**
 * What a stub declares of a value, as far as the course's own types occur in it. Null is for a value that passes as it is: a text, a
 * number, a Kubernetes object, free-form JSON.
 */
export type DeclaredType = DataType | ItemsType | UnionType | FunctionType | LiveType | null;

/** The types of a stub's exports, by name. */
export type DeclaredExports = Readonly<Record<string, DeclaredType>>;

/** An object without methods. */
export interface DataType {
  readonly kind: 'data';
  /** The same for all types whose fields have the same names. */
  readonly id: string;
  readonly fields: Readonly<Record<string, Field>>;
  /** Is the learner's code both given such values and giving them? */
  readonly goesBothWays: boolean;
  /** A request to the apiserver or to etcd becomes a literal too, but loses no field. */
  readonly isRequest: boolean;
}

export interface Field {
  readonly type: DeclaredType;
  readonly isOptional: boolean;
  /** A value without it is not of this type. */
  readonly isNeeded: boolean;
  /** Its values, if the type lists them: they tell the members of a union apart. */
  readonly literals?: readonly unknown[];
}

/** The items of a list or of another iterable, or the values of a record, a map or a set. */
export interface ItemsType {
  readonly kind: 'list' | 'iterable' | 'record' | 'map' | 'set';
  readonly item: DeclaredType;
}

export interface UnionType {
  readonly kind: 'union';
  readonly members: readonly NonNullable<DeclaredType>[];
}

/** A function, or a class, whose result is its instance. */
export interface FunctionType {
  readonly kind: 'function';
  readonly parameters: readonly DeclaredType[];
  readonly result: DeclaredType;
}

/** What has methods, or holds what has: it cannot be copied. `item` is for a list of them. */
export interface LiveType {
  readonly kind: 'live';
  readonly members: DeclaredExports;
  readonly item?: DeclaredType;
}

/** `out` of the learner's code, or `in` to it. */
export type Direction = 'out' | 'in';

/** Arguments go the other way than their function. */
export const opposite = { out: 'in', in: 'out' } as const;
