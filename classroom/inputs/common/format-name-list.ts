const maxNames = 10;

/** Joins names, truncating a long list: `ann, ben and 7 more`. */
export function formatNameList(names: readonly string[]): string {
  if (names.length <= maxNames) return names.join(', ');
  return `${names.slice(0, maxNames).join(', ')} and ${names.length - maxNames} more`;
}
