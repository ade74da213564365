/** What the apiserver writes into each object. */
export const bookkeeping: readonly string[] = [
  'apiVersion',
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'generation',
];

/** Parts of a value that are looked at. */
const mostParts = 5000;

/**
 * Of the bookkeeping fields that an exercise never names, those that cannot matter in these values either. A function of the
 * kit can read them unnamed, to find the older object or an owner. So a field stays where objects differ in it. Uids always
 * differ, and stay where an object has an owner.
 */
export function findNoise(values: unknown, unnamed: ReadonlySet<string>): ReadonlySet<string> {
  const fields = listFields(values);
  const valuesOf = (name: string) =>
    new Set(fields.flatMap(([key, value]) => (key === name ? [value] : [])));
  const isNoise = (name: string) =>
    name === 'uid' ? valuesOf('ownerReferences').size === 0 : valuesOf(name).size < 2;
  return new Set([...unnamed].filter(isNoise));
}

function listFields(value: unknown, into: [string, unknown][] = []): [string, unknown][] {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return into;
  for (const field of Object.entries(value)) {
    if (into.length >= mostParts) break;
    into.push(field);
    listFields(field[1], into);
  }
  return into;
}
