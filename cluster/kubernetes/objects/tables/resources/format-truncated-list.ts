/** Joins up to `max` items and counts the rest, as in `10.0.0.1,10.0.0.2 + 3 more...`. */
export function formatTruncatedList(
  items: readonly string[],
  max: number,
  separator = ',',
): string {
  const shown = items.slice(0, max).join(separator);
  return items.length > max ? `${shown} + ${items.length - max} more...` : shown;
}
