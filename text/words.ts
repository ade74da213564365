/** Joins names as `a`, `a and b` or `a, b and c`. Returns '' for an empty array. */
export function formatList(names: readonly string[]): string {
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}

/** Formats a count with its noun: `1 Pod`, `3 Pods`. */
export function pluralize(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** Lets a sentence continue another one. */
export function lowerFirst(text: string): string {
  return text[0]!.toLowerCase() + text.slice(1);
}
