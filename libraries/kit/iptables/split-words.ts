const quoted = /"((?:[^"\\]|\\.)*)"/g;

/**
 * Splits a line into words as `iptables-restore` does: at whitespace, except inside double quotes. Returns undefined if a
 * quote is never closed.
 */
export function splitWords(text: string): string[] | undefined {
  if (text.replaceAll(quoted, '').includes('"')) return undefined;
  const words = text.match(/(?:[^\s"]|"(?:[^"\\]|\\.)*")+/g) ?? [];
  return words.map((word) =>
    word.replaceAll(quoted, (_, inner: string) => inner.replaceAll(/\\(.)/g, '$1')),
  );
}
