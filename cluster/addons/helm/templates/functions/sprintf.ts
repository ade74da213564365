import { formatTemplateValue } from '../values.ts';

/**
 * Implements Go's `printf` for the verbs %s, %v, %d, %q, %t and %%, with an optional width as in
 * %05d.
 */
export function sprintf(format: string, values: readonly unknown[]): string {
  let next = 0;
  const result = format.replace(/%(-?)(0?)(\d*)(.)/g, (verb, leftAlign, zeroPad, width, letter) => {
    if (letter === '%') return '%';
    if (!'svdqt'.includes(letter)) throw new Error(`the course's printf doesn't support ${verb}`);
    if (next >= values.length) throw new Error(`printf has no value for ${verb}`);
    const text = formatTemplateValue(values[next++]);
    const formatted = letter === 'q' ? JSON.stringify(text) : text;
    return leftAlign
      ? formatted.padEnd(Number(width))
      : formatted.padStart(Number(width), zeroPad || ' ');
  });
  if (next < values.length) throw new Error('printf has more values than placeholders');
  return result;
}
