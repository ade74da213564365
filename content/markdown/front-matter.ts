import * as v from 'valibot';
import { AuthorError, validateContent } from '../../exercises/index.ts';
import { readYaml, text } from '../yaml.ts';

const source = v.union(
  [
    v.pipe(
      text,
      v.transform((title) => ({ title })),
    ),
    v.strictObject({ title: text, url: v.exactOptional(v.pipe(v.string(), v.url())) }),
  ],
  'write a string, or a title and url',
);

const FrontMatterSchema = v.strictObject({
  title: text,
  summary: text,
  minutes: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** Upstream files with their tag, papers with their section, or documentation pages. */
  sources: v.pipe(v.array(source), v.minLength(1, 'list at least one source')),
  outdated: v.optional(v.array(v.strictObject({ was: text, now: text })), []),
});

export type FrontMatter = v.InferOutput<typeof FrontMatterSchema>;

/** Splits a lesson into its validated front matter and its body. Throws AuthorError. */
export function readFrontMatter(
  lesson: string,
  file: string,
): { frontMatter: FrontMatter; body: string } {
  const { value, body } = splitFrontMatter(lesson, file);
  return { frontMatter: validateContent(FrontMatterSchema, value, file), body };
}

const TranslatedSchema = v.omit(FrontMatterSchema, ['minutes', 'sources']);

/**
 * Like `readFrontMatter`, for a translation. It has no `minutes`, which are computed, or `sources`,
 * which come from the original. Throws AuthorError.
 */
export function readTranslatedFrontMatter(
  lesson: string,
  file: string,
): { frontMatter: v.InferOutput<typeof TranslatedSchema>; body: string } {
  const { value, body } = splitFrontMatter(lesson, file);
  return { frontMatter: validateContent(TranslatedSchema, value, file), body };
}

function splitFrontMatter(lesson: string, file: string): { value: unknown; body: string } {
  const [, yaml, body] = /^---\r?\n([\s\S]*?\n)?---[ \t]*(?:\r?\n([\s\S]*))?$/.exec(lesson) ?? [];
  if (yaml === undefined)
    throw new AuthorError(
      file,
      'front matter',
      'is missing',
      'start the file with ---, then title, summary, minutes and sources as YAML, then ---',
    );
  return {
    value: readYaml(yaml, file, 'front matter'),
    body: body ?? '',
  };
}
