import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from './catalog.ts';
import { readTextFile } from './translations.ts';

/** A guide to the real code that an exercise is modelled on, as Markdown. */
export interface Guide {
  /** All up to its question. */
  readonly text: string;
  /** The last section with its heading. It is shown only on request. */
  readonly answer: string;
}

/** The headings of a guide, in their order. */
export const guideSections: readonly string[] = [
  '## Upstream names',
  '## Reading the source',
  '## What else upstream does',
  '## Question',
  '## Answer',
];

/** Undefined where the exercise has none. */
export function readGuide({ dir }: Pick<Exercise, 'dir'>, language?: string): Guide | undefined {
  if (!existsSync(join(dir, publicFiles.guide))) return undefined;
  const whole = readTextFile({ dir }, 'guide', language).text;
  const [text = '', ...answer] = whole.split(/^(?=## Answer\s*$)/m);
  return { text, answer: answer.join('') };
}

/** The ids of those that have a guide. */
export function listGuided(catalog: readonly Exercise[]): string[] {
  return catalog.filter((exercise) => readGuide(exercise)).map(({ id }) => id);
}
