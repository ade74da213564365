/** The fields that the apiserver sets on every object. */
export const bookkeepingFields: readonly string[] = [
  'apiVersion',
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'generation',
];

const maxFieldsScanned = 5000;

/**
 * Returns the bookkeeping fields that can be hidden when printing these values, out of those that
 * the exercise never mentions. A kit function may still read them, to find the older object or an
 * owner, so a field stays if objects differ in it. UIDs always differ, so they stay only if an
 * object has an owner.
 */
export function findNoise(values: unknown, unmentioned: ReadonlySet<string>): ReadonlySet<string> {
  const fields = listFields(values);
  const valuesOf = (name: string) =>
    new Set(fields.flatMap(([key, value]) => (key === name ? [value] : [])));
  const isNoise = (name: string) =>
    name === 'uid' ? valuesOf('ownerReferences').size === 0 : valuesOf(name).size < 2;
  return new Set([...unmentioned].filter(isNoise));
}

function listFields(value: unknown, fields: [string, unknown][] = []): [string, unknown][] {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return fields;
  for (const field of Object.entries(value)) {
    if (fields.length >= maxFieldsScanned) break;
    fields.push(field);
    listFields(field[1], fields);
  }
  return fields;
}
