// Nobody can be asked about the encoding of a student's note or of a file name. So these are read in
// every code page, and each reading is searched for the text that could matter.
import { listTopics } from '../../inputs/assignment/vocabulary.ts';
import { isColumnName, listNonAsciiWords, type Reading } from '../../inputs/tables/readings.ts';

/** Sorts readings by how many keywords, column names and `names` they have, most first. */
export function rankReadings(
  readings: readonly Reading[],
  names: readonly string[] = [],
): (Reading & { readonly found: ReadonlySet<string> })[] {
  const findNames = createNameSearch(names);
  const searched = readings.map((reading) => {
    const text = reading.cells.join('\n');
    const columns = reading.cells.filter(isColumnName);
    return { ...reading, found: new Set([...listTopics(text), ...columns, ...findNames(text)]) };
  });
  return searched.sort((a, b) => b.found.size - a.found.size);
}

/**
 * Creates a function that finds the non-ASCII words of `names` in a text. They can be anywhere,
 * because Chinese has no spaces. A single character turns up by chance, so it doesn't count.
 */
export function createNameSearch(names: readonly string[]): (text: string) => string[] {
  const words = [...new Set(names.flatMap(listNonAsciiWords))].filter(({ length }) => length > 1);
  return (text) => {
    const lowercase = text.toLowerCase();
    return words.filter((word) => lowercase.includes(word));
  };
}
