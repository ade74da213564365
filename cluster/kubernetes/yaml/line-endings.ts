/**
 * Converts all line endings to LF. In YAML a lone CR also ends a line, but the `yaml` package
 * misses that and would treat everything after a comment as part of it.
 */
export function normalizeLineEndings(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}
