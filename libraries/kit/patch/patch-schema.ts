/** The API's patch rules for an object's fields, keyed by field name. */
export type PatchSchema = ReadonlyMap<string, FieldSchema>;

/** How a strategic merge patch combines a field's new value with the old one. */
export interface FieldSchema {
  /** For a list, whether new entries are merged with the old ones or the new list replaces the old one. */
  readonly strategy: 'merge' | 'replace';
  /** For a merged list of objects, the field that identifies an entry. Absent for primitive values. */
  readonly mergeKey?: string;
  /** The schema of the object's fields, or of each list entry's fields. */
  readonly fields?: PatchSchema;
}
