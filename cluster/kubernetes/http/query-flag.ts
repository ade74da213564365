/**
 * Parses a boolean query parameter as Kubernetes does: it's true unless it's absent, `false` or
 * `0`.
 */
export function parseQueryFlag(text: string | null): boolean {
  return text !== null && !['false', '0'].includes(text.toLowerCase());
}
