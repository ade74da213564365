import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { AuthorError, validateContent } from '../exercises/index.ts';
import { originalLanguage } from '../text/index.ts';
import { readYaml, text } from './yaml.ts';

/** A technical term and its definition. */
export interface GlossaryEntry {
  readonly term: string;
  readonly definition: string;
  /** In a translated entry: the English term, and (in `also`) other words that match it. */
  readonly original?: string;
  readonly also?: readonly string[];
}

/** The terms that lessons can mark as `[[term]]`. */
export interface Glossary {
  /** In alphabetical order. */
  readonly entries: readonly GlossaryEntry[];
  /** Looks up a word, ignoring case and plural endings: `Leases` finds `lease`. */
  find(word: string): GlossaryEntry | undefined;
}

const GlossarySchema = v.record(v.string(), text);

const TranslationSchema = v.record(
  v.string(),
  v.strictObject({ term: text, also: v.optional(v.array(text), []), definition: text }),
);

/**
 * Reads lessons/glossary.<language>.yaml, falling back to English for missing terms. Throws
 * AuthorError.
 */
export function readGlossary(root: string, language: string = originalLanguage): Glossary {
  const [original, file] = [originalLanguage, language].map((name) =>
    join(root, 'lessons', `glossary.${name}.yaml`),
  ) as [string, string];
  if (!existsSync(original)) return createGlossary([]);
  const english = parseGlossary(readFileSync(original, 'utf8'), original);
  if (file === original || !existsSync(file)) return english;
  const value = readYaml(readFileSync(file, 'utf8'), file, 'the glossary') ?? {};
  const translated = new Map(Object.entries(validateContent(TranslationSchema, value, file)));
  const entries = english.entries.map((entry) => {
    const translation = translated.get(entry.term);
    return translation ? { ...translation, original: entry.term } : entry;
  });
  return createGlossary(entries, language);
}

/** Parses a glossary, which is YAML of the form `term: definition`. Throws AuthorError. */
export function parseGlossary(yaml: string, file: string): Glossary {
  const value = readYaml(yaml, file, 'the glossary') ?? {};
  if (Array.isArray(value))
    throw new AuthorError(file, 'the glossary', 'is a list', 'write `term: definition`');
  const terms = validateContent(GlossarySchema, value, file);
  return createGlossary(Object.entries(terms).map(([term, definition]) => ({ term, definition })));
}

function createGlossary(
  entries: readonly GlossaryEntry[],
  language: string = originalLanguage,
): Glossary {
  // If two entries share a word, the one later in this list wins.
  const byWord = new Map([
    ...entries.flatMap((entry) =>
      (entry.also ?? []).map((word) => [word.toLowerCase(), entry] as const),
    ),
    ...entries.map((entry) => [entry.term.toLowerCase(), entry] as const),
    ...entries.map((entry) => [(entry.original ?? entry.term).toLowerCase(), entry] as const),
  ]);
  return {
    entries: [...entries].sort((a, b) => a.term.localeCompare(b.term, language)),
    find: (word) =>
      listSingularForms(word.toLowerCase().trim())
        .map((form) => byWord.get(form))
        .find(Boolean),
  };
}

function listSingularForms(word: string): string[] {
  return [word, word.replace(/s$/, ''), word.replace(/es$/, ''), word.replace(/ies$/, 'y')];
}
