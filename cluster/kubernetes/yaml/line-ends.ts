/** In YAML, a CR alone ends a line, too. The package `yaml` does not know that, and would read all after a comment as part of it. */
export function unifyLineEnds(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}
