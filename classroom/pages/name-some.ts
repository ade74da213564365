const shown = 10;

/** Names a few learners of many: `ann, ben and 7 more`. */
export function nameSome(names: readonly string[]): string {
  if (names.length <= shown) return names.join(', ');
  return `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`;
}
