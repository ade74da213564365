import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { phrase, readWording, readYaml, type Wording } from '../../content/index.ts';
import { validateContent } from '../../exercises/index.ts';
import { formatMinutes } from '../../learner/index.ts';
import { Markup, markup, originalLanguage } from '../../text/index.ts';
import { fill } from './fill.ts';

type Values = Parameters<typeof fill>[1] & object;

const SectionsSchema = v.record(v.string(), v.record(v.string(), v.string('a text')));

/** The site's own words in one language, from `web/wording.<language>.yaml`. A key is `<section>.<name>`. */
export class Words {
  /** What the language calls itself. */
  readonly name: string;
  readonly #wording: Wording;
  readonly #texts: Readonly<Record<string, string>>;

  /** Throws AuthorError. */
  constructor(
    root: string,
    readonly language: string,
  ) {
    this.#wording = readWording(root, language);
    this.name = this.#wording.name;
    this.#texts = { ...readTexts(root, originalLanguage), ...readTexts(root, language) };
  }

  say(key: string, values?: Values): string {
    const text = this.#texts[key];
    if (text === undefined) throw new Error(`web/wording.en.yaml has no ${key}. Add it there.`);
    return fill(text, values);
  }

  /** A text that is HTML. The values are escaped. */
  html(key: string, values: Values = {}): Markup {
    const escaped = Object.entries(values).map(([name, value]) => [name, markup`${value}`.text]);
    return new Markup(this.say(key, Object.fromEntries(escaped)));
  }

  /** Translates a phrase that the site shares with the terminal. */
  phrase(english: string): string {
    return phrase(english, this.#wording);
  }

  duration(minutes: number): string {
    const [amount = '', unit, rest = ''] = formatMinutes(minutes).split(' ');
    return this.say(`time.${rest ? 'both' : unit}`, { amount, rest });
  }

  /** Says that a model translated the page; nothing on an English one. */
  get notice(): Markup | false {
    return (
      this.language !== originalLanguage &&
      markup`<p class="translation">${this.#wording.notice}</p>`
    );
  }

  /** The attribute for an element whose text has this language, where the page has another. */
  mark(language: string): Markup | false {
    return language !== this.language && markup` lang="${language}"`;
  }

  /** The texts of some sections by their keys. */
  pick(sections: readonly string[]): Record<string, string> {
    const all = Object.entries(this.#texts);
    return Object.fromEntries(all.filter(([key]) => sections.includes(key.split('.')[0]!)));
  }
}

function readTexts(root: string, language: string): Record<string, string> {
  const file = join(root, 'web', `wording.${language}.yaml`);
  if (!existsSync(file)) return {};
  const value = readYaml(readFileSync(file, 'utf8'), file, 'the wording') ?? {};
  return Object.fromEntries(
    Object.entries(validateContent(SectionsSchema, value, file)).flatMap(([section, texts]) =>
      Object.entries(texts).map(([name, text]) => [`${section}.${name}`, text]),
    ),
  );
}
