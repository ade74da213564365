/** The first texts of a list, and how many more there are: `10.0.0.1,10.0.0.2 + 3 more...`. */
export function listSome(texts: readonly string[], most: number, separator = ','): string {
  const shown = texts.slice(0, most).join(separator);
  return texts.length > most ? `${shown} + ${texts.length - most} more...` : shown;
}
