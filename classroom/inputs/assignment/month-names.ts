import { normalizeLetters } from '../common/normalize.ts';

/** The languages in which learning platforms spell out month names. */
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

let monthsByName: ReadonlyMap<string, number> | undefined;

/**
 * Returns the month (1 to 12) for a full or abbreviated name in any of those languages, or
 * undefined if it's unknown or ambiguous.
 */
export function parseMonthName(word: string): number | undefined {
  monthsByName ??= buildMonthMap();
  return monthsByName.get(normalizeWord(word)) || undefined;
}

/**
 * Maps month names to numbers, and ambiguous names to 0. For example, `listopad` is October in
 * Croatian but November in Czech and Polish.
 */
function buildMonthMap(): Map<string, number> {
  const names = new Map<string, number>();
  // Many languages inflect the month name when it appears with a day.
  for (const language of languages) {
    for (const style of ['long', 'short'] as const) {
      for (const day of [undefined, 'numeric'] as const) {
        const format = new Intl.DateTimeFormat(language, { month: style, day, timeZone: 'UTC' });
        for (let month = 1; month <= 12; month += 1) {
          const parts = format.formatToParts(Date.UTC(2026, month - 1, 15));
          const text = parts.find(({ type }) => type === 'month')!.value;
          const name = normalizeWord(text.split(/[\s’]/).at(-1)!);
          if (/\d/.test(name)) continue;
          names.set(name, (names.get(name) ?? month) === month ? month : 0);
        }
      }
    }
  }
  return names;
}

/** The spellings that `Intl` lacks, from Sunday on. Finnish inflects a weekday before a date. */
const otherWeekdayNames = [
  'su sunnuntaina',
  'mo maanantaina',
  'tu tues tiistaina',
  'we weds keskiviikkona',
  'th thur thurs torstaina',
  'fr perjantaina',
  'sa sonnabend lauantaina',
];
let weekdayNames: readonly ReadonlySet<string>[] | undefined;

/** Checks whether a word is the weekday of a UTC date, in full or abbreviated. */
export function isWeekdayName(word: string, dayMs: number): boolean {
  return listWeekdays(word).includes(new Date(dayMs).getUTCDay());
}

/** Lists the weekdays that a word stands for in any language. Sunday is 0. */
export function listWeekdays(word: string): number[] {
  // CT, PT and UT are time zones more often than Czech, Polish or Slovak weekdays.
  if (/^[a-z]t$/i.test(word)) return [];
  weekdayNames ??= buildWeekdayNames();
  return weekdayNames.flatMap((names, weekday) => (names.has(normalizeWord(word)) ? weekday : []));
}

function buildWeekdayNames(): Set<string>[] {
  const formats = [...languages, 'ja', 'ko', 'zh', 'zh-TW'].flatMap((language) =>
    (['long', 'short'] as const).map(
      (weekday) => new Intl.DateTimeFormat(language, { weekday, timeZone: 'UTC' }),
    ),
  );
  return otherWeekdayNames.map((others, weekday) => {
    const dayMs = Date.UTC(2026, 0, 4 + weekday); // 4 January 2026 is a Sunday.
    const names = formats.flatMap((format) => format.format(dayMs).match(/\p{L}+/u) ?? []);
    return new Set([...names, ...others.split(' ')].map(normalizeWord));
  });
}

function normalizeWord(word: string): string {
  return normalizeLetters(word).replace(/\.$/, '');
}
