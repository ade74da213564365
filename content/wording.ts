/** What the program needs to show texts in one language. It is `lessons/wording.<language>.yaml`. */
export interface Wording {
  readonly language: string;
  /** What the language calls itself. */
  readonly name: string;
  /** One line at each translated text: a model translated it. */
  readonly notice: string;
  readonly pace: Pace;
  /** Keyword headings and other words around a text, by their English form. */
  readonly phrases: Readonly<Record<string, string>>;
}

/** What a careful reader reads in a minute. `characters` is for a script without blanks between its words. */
export interface Pace {
  readonly words: number;
  readonly characters?: number;
}

/** English words around a text, as that text's language has them. An original has no wording. */
export function phrase(english: string, wording: Wording | undefined): string {
  return wording && Object.hasOwn(wording.phrases, english) ? wording.phrases[english]! : english;
}
