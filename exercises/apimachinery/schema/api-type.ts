/** How what is new meets what is there: it goes in between, or takes its place. */
export interface MergeRule {
  readonly strategy: 'merge' | 'replace';
  /** By which fields the entries of a merged list are told apart. Empty: the entries are plain values, or it is no list. */
  readonly keys: readonly string[];
}

/** A field of an API type. */
export interface ApiField {
  /** As in JSON. Empty: in JSON the fields of this field's type stand here themselves (a Volume's sources). */
  readonly name: string;
  /** The field's number in protobuf; 0 for `apiVersion` and `kind`, which protobuf sends outside of the object. */
  readonly number: number;
  /** One of `scalars`, or the name of an ApiType: `v1.PodSpec`. In a list or map: that of each entry. */
  readonly type: string;
  /** A map has texts as keys. */
  readonly shape: 'one' | 'list' | 'map';
  /** For a strategic merge patch, which knows at most one key. */
  readonly patch: MergeRule;
  /** Whether a strategic merge patch names all fields that shall stay (`$retainKeys`). */
  readonly retainKeys: boolean;
  /** For server-side apply, which can know several keys. */
  readonly apply: MergeRule;
  /** Whether true or false can stand in place of the object. */
  readonly orBool?: boolean;
  /** Whether '', 0 or false is another thing than no value: the field is a pointer in Go. */
  readonly isPointer?: boolean;
  /** Whether JSON has the field even when it is empty. */
  readonly isAlwaysWritten?: boolean;
  /** Whether `kubectl explain` says that it must be there. */
  readonly isRequired?: boolean;
  /** What Go calls a text that has a type of its own: `v1.Protocol`. */
  readonly textType?: string;
}

/** A type of the API that has fields. */
export interface ApiType {
  /** With group and version: `v1.Pod`, `apps/v1.DeploymentSpec`, `meta/v1.ObjectMeta`. */
  readonly name: string;
  readonly fields: readonly ApiField[];
  /** Whether server-side apply replaces an entry of a list as a whole. For other fields, see their `apply`. */
  readonly atomic?: boolean;
  /** Whether it can be read from JSON only. */
  readonly onlyJson?: boolean;
}

/**
 * Types without fields in JSON, and how protobuf begins them: 0 a number of variable length, 2 a length and so many bytes.
 * Those with a capital letter are messages in protobuf but a text, number, list or free object in JSON.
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
  /** A number or a text. */
  IntOrString: 2,
  /** A list of texts. */
  ExtraValue: 2,
  /** Any object. */
  FieldsV1: 2,
  /** Any object. */
  RawExtension: 2,
  /** Any value. */
  JSON: 2,
} as const;
