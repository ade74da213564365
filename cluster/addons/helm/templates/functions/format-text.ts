import { printValue } from '../values.ts';

/** `printf` with the verbs %s, %v, %d, %q, %t and %%, and a width as in %05d. */
export function formatText(format: string, values: readonly unknown[]): string {
  let next = 0;
  const result = format.replace(/%(-?)(0?)(\d*)(.)/g, (verb, left, zero, width, letter) => {
    if (letter === '%') return '%';
    if (!'svdqt'.includes(letter)) throw new Error(`the course's printf doesn't support ${verb}`);
    if (next >= values.length) throw new Error(`printf has no value for ${verb}`);
    const text = printValue(values[next++]);
    const shown = letter === 'q' ? JSON.stringify(text) : text;
    return left ? shown.padEnd(Number(width)) : shown.padStart(Number(width), zero || ' ');
  });
  if (next < values.length) throw new Error('printf has more values than placeholders');
  return result;
}
