import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import type { Difference } from './compare.ts';
import { oracleFolder } from './subject.ts';

const matchedFields = ['subject', 'request', 'kind', 'real', 'ours'] as const;
const patternSchema = v.optional(
  v.pipe(
    v.string(),
    v.transform((text) => new RegExp(text, 's')),
  ),
);
const entrySchema = v.strictObject({
  why: v.string(),
  ...v.entriesFromList(matchedFields, patternSchema),
});

/**
 * An intentional difference from the real apiserver, listed in meant.yaml. All of its patterns must
 * match.
 */
export type KnownDifference = v.InferOutput<typeof entrySchema>;

export function readKnownDifferences(): KnownDifference[] {
  const file = `${oracleFolder}/meant.yaml`;
  const sections = v.record(v.string(), v.nullable(v.array(entrySchema), []));
  const result = v.safeParse(sections, parse(readFileSync(file, 'utf8')));
  if (!result.success) throw new Error(`${file} is invalid:\n${v.summarize(result.issues)}`);
  return Object.values(result.output).flat();
}

export function matchesKnownDifference(known: KnownDifference, difference: Difference): boolean {
  return matchedFields.every((field) => known[field]?.test(difference[field]) ?? true);
}
