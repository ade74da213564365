import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from './catalog.ts';
import { readTextFile } from './translations.ts';

/** A Markdown guide to the upstream code that an exercise is modeled on. */
export interface Guide {
  /** Everything up to and including the question. */
  readonly text: string;
  /** The last section, with its heading. Shown only on request. */
  readonly answer: string;
}

/** The headings of a guide, in order. */
export const guideSections: readonly string[] = [
  '## Upstream names',
  '## Reading the source',
  '## What else upstream does',
  '## Question',
  '## Answer',
];

/** Reads an exercise's guide. Returns undefined if it has none. */
export function readGuide({ dir }: Pick<Exercise, 'dir'>, language?: string): Guide | undefined {
  if (!existsSync(join(dir, publicFiles.guide))) return undefined;
  const markdown = readTextFile({ dir }, 'guide', language).text;
  const [text = '', ...answer] = markdown.split(/^(?=## Answer\s*$)/m);
  return { text, answer: answer.join('') };
}

/** Returns the ids of the exercises that have a guide. */
export function listExercisesWithGuide(catalog: readonly Exercise[]): string[] {
  return catalog.filter((exercise) => readGuide(exercise)).map(({ id }) => id);
}
