/** How the API reads a yes or no in a query: only `false`, `0` and nothing at all are a no. */
export function isTrue(text: string | null): boolean {
  return text !== null && !['false', '0'].includes(text.toLowerCase());
}
