import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as v from 'valibot';
import { phrase, readMessages, readWording, readYaml, type Wording } from '../../content/index.ts';
import { type Exercise, readTextFile, validateContent } from '../../exercises/index.ts';
import { formatMinutes } from '../../learner/index.ts';
import { Markup, markup, originalLanguage } from '../../text/index.ts';
import { interpolate, type MessageCatalog, withMessages } from '../../text/messages.ts';

type Values = Parameters<typeof interpolate>[1] & object;

const SectionsSchema = v.record(v.string(), v.record(v.string(), v.string('a text')));

/**
 * The site's UI messages in one language, from every `wording.<language>.yaml` under `web/`. Keys
 * have the form `<section>.<name>`.
 */
export class SiteMessages {
  /** The language's native name. */
  readonly name: string;
  /** The translations for `t`, which the site shares with the terminal. Undefined for English. */
  readonly catalog: MessageCatalog | undefined;
  readonly #wording: Wording;
  readonly #briefLanguages = new Map<string, string>();
  readonly #messages: Readonly<Record<string, string>>;

  /** Throws an AuthorError if a wording file is invalid. */
  constructor(
    root: string,
    readonly language: string,
  ) {
    this.#wording = readWording(root, language);
    this.catalog = readMessages(root, language);
    this.name = this.#wording.name;
    this.#messages = { ...readSections(root, originalLanguage), ...readSections(root, language) };
  }

  translate(key: string, values?: Values): string {
    const text = this.#messages[key];
    if (text === undefined) throw new Error(`The site has no ${key}. Add it to a wording.en.yaml.`);
    return interpolate(text, values);
  }

  /** Formats a message that contains HTML. The values are escaped. */
  html(key: string, values: Values = {}): Markup {
    const escaped = Object.entries(values).map(([name, value]) => [name, markup`${value}`.text]);
    return new Markup(this.translate(key, Object.fromEntries(escaped)));
  }

  /** Translates a phrase that the site shares with the terminal UI. */
  phrase(english: string): string {
    return phrase(english, this.#wording);
  }

  formatDuration(minutes: number): string {
    const english = withMessages(undefined, () => formatMinutes(minutes));
    const [amount = '', unit, rest = ''] = english.split(' ');
    return this.translate(`time.${rest ? 'both' : unit}`, { amount, rest });
  }

  /** The notice that a model translated the page, or false for English. */
  get translationNotice(): Markup | false {
    return (
      this.language !== originalLanguage &&
      markup`<p class="translation">${this.#wording.notice}</p>`
    );
  }

  /**
   * Returns a `lang` attribute for an element in this language, or false if it's the page's
   * language.
   */
  langAttribute(language: string): Markup | false {
    return language !== this.language && markup` lang="${language}"`;
  }

  /** Returns the language of an exercise's brief and title. Every sidebar asks, so it's cached. */
  getBriefLanguage(exercise: Exercise): string {
    if (!this.#briefLanguages.has(exercise.id))
      this.#briefLanguages.set(
        exercise.id,
        readTextFile(exercise, 'brief', this.language).language,
      );
    return this.#briefLanguages.get(exercise.id)!;
  }

  /** Returns the messages in the given sections, by key. */
  pick(sections: readonly string[]): Record<string, string> {
    const all = Object.entries(this.#messages);
    return Object.fromEntries(all.filter(([key]) => sections.includes(key.split('.')[0]!)));
  }
}

function readSections(root: string, language: string): Record<string, string> {
  const files = readdirSync(join(root, 'web'), { recursive: true, encoding: 'utf8' })
    .filter((file) => basename(file) === `wording.${language}.yaml`)
    .sort();
  return Object.fromEntries(files.flatMap((file) => readEntries(join(root, 'web', file))));
}

function readEntries(file: string): [key: string, text: string][] {
  const value = readYaml(readFileSync(file, 'utf8'), file, 'the wording') ?? {};
  return Object.entries(validateContent(SectionsSchema, value, file)).flatMap(([section, texts]) =>
    Object.entries(texts).map(([name, text]): [string, string] => [`${section}.${name}`, text]),
  );
}
