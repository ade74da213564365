import { foldLetters } from '../matching/fold.ts';

/** Languages in which school systems write dates with the month's name. */
const languages = [
  'en',
  'de',
  'fr',
  'es',
  'it',
  'nl',
  'pt',
  'ca',
  'gl',
  'sv',
  'nb',
  'da',
  'fi',
  'et',
  'lv',
  'lt',
  'pl',
  'cs',
  'sk',
  'hu',
  'ro',
  'hr',
  'sl',
  'bg',
  'ru',
  'uk',
  'el',
  'tr',
  'id',
];

let known: ReadonlyMap<string, number> | undefined;

/** The month, from 1, that a word names in some language, also shortened; undefined where it names none or two. */
export function monthOf(word: string): number | undefined {
  known ??= collectNames();
  return known.get(foldWord(word)) || undefined;
}

/** In Croatian, `listopad` is October; in Czech and Polish, it is November. Such a word is kept as 0. */
function collectNames(): Map<string, number> {
  const names = new Map<string, number>();
  // Many languages write the name otherwise beside a day.
  for (const language of languages)
    for (const style of ['long', 'short'] as const)
      for (const day of [undefined, 'numeric'] as const) {
        const format = new Intl.DateTimeFormat(language, { month: style, day, timeZone: 'UTC' });
        for (let month = 1; month <= 12; month += 1) {
          const parts = format.formatToParts(Date.UTC(2026, month - 1, 15));
          const text = parts.find(({ type }) => type === 'month')!.value;
          const name = foldWord(text.split(/[\s’]/).at(-1)!);
          if (/\d/.test(name)) continue;
          names.set(name, (names.get(name) ?? month) === month ? month : 0);
        }
      }
  return names;
}

function foldWord(word: string): string {
  return foldLetters(word).replace(/\.$/, '');
}
