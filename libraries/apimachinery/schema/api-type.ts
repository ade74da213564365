/** Whether a new value is merged into the existing one or replaces it. */
export interface MergeRule {
  readonly strategy: 'merge' | 'replace';
  /**
   * The fields that identify an element of a merged list. Empty for lists of primitives and for
   * fields that aren't lists.
   */
  readonly keys: readonly string[];
}

/** A field of an API type. */
export interface ApiField {
  /**
   * The JSON name. Empty for an inlined field, whose own fields appear directly in the parent (like
   * a Volume's sources).
   */
  readonly name: string;
  /**
   * The protobuf field number. 0 for `apiVersion` and `kind`, which protobuf sends outside the
   * object.
   */
  readonly number: number;
  /**
   * One of `scalars`, or the name of an ApiType such as `v1.PodSpec`. For a list or map, this is
   * the element type.
   */
  readonly type: string;
  /** Map keys are always strings. */
  readonly shape: 'one' | 'list' | 'map';
  /** The rule for strategic merge patches, which use at most one key. */
  readonly patch: MergeRule;
  /** Whether a strategic merge patch lists all the fields to keep (`$retainKeys`). */
  readonly retainKeys: boolean;
  /** The rule for server-side apply, which can use several keys. */
  readonly apply: MergeRule;
  /** Whether a boolean is allowed instead of the object. */
  readonly orBool?: boolean;
  /** Whether the field is a pointer in Go, so that '', 0 and false differ from unset. */
  readonly isPointer?: boolean;
  /** Whether the field appears in JSON even when it's empty. */
  readonly isAlwaysWritten?: boolean;
  /** Whether `kubectl explain` marks the field as required. */
  readonly isRequired?: boolean;
  /** The Go type of a string field that has a named type: `v1.Protocol`. */
  readonly goStringType?: string;
}

/** An API type that has fields. */
export interface ApiType {
  /**
   * The name, qualified by group and version: `v1.Pod`, `apps/v1.DeploymentSpec`,
   * `meta/v1.ObjectMeta`.
   */
  readonly name: string;
  readonly fields: readonly ApiField[];
  /**
   * Whether server-side apply replaces list elements of this type as a whole. For other fields, see
   * `ApiField.apply`.
   */
  readonly atomic?: boolean;
  /** Whether the type can only be decoded from JSON. */
  readonly onlyJson?: boolean;
}

/**
 * Maps the types that have no fixed fields in JSON to their protobuf wire types: 0 is a varint, 2
 * is length-delimited. The capitalized ones are messages in protobuf but a string, number, array or
 * free-form object in JSON.
 */
export const scalars = {
  string: 2,
  bool: 0,
  int32: 0,
  int64: 0,
  double: 2,
  /** Base64 in JSON. */
  bytes: 2,
  Time: 2,
  MicroTime: 2,
  Duration: 2,
  Quantity: 2,
  /** A number or a string. */
  IntOrString: 2,
  /** An array of strings. */
  ExtraValue: 2,
  /** Any object. */
  FieldsV1: 2,
  /** Any object. */
  RawExtension: 2,
  /** Any value. */
  JSON: 2,
} as const;
