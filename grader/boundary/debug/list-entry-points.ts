/**
 * Lists a module's entry points: its exported functions, and the methods and getters of its
 * exported classes.
 */
export function listEntryPoints(exported: object): object[] {
  const entries: object[] = [];
  for (const value of Object.values(exported)) {
    if (typeof value !== 'function') continue;
    entries.push(value);
    for (const { value: method, get } of Object.values(
      Object.getOwnPropertyDescriptors(value.prototype ?? {}),
    )) {
      for (const member of [method, get]) {
        if (typeof member === 'function' && member !== value) entries.push(member);
      }
    }
  }
  return entries;
}
