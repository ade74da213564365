import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import type { Difference } from './compare.ts';
import { oracleFolder } from './subject.ts';

const parts = ['subject', 'request', 'kind', 'real', 'ours'] as const;
const pattern = v.optional(
  v.pipe(
    v.string(),
    v.transform((text) => new RegExp(text, 's')),
  ),
);
const entry = v.strictObject({ why: v.string(), ...v.entriesFromList(parts, pattern) });

/** A kind of difference that is meant: each of its patterns has to match. */
export type Meant = v.InferOutput<typeof entry>;

export function readMeant(): Meant[] {
  const file = `${oracleFolder}/meant.yaml`;
  const sections = v.record(v.string(), v.nullable(v.array(entry), []));
  const read = v.safeParse(sections, parse(readFileSync(file, 'utf8')));
  if (!read.success) throw new Error(`${file} has a mistake:\n${v.summarize(read.issues)}`);
  return Object.values(read.output).flat();
}

export function explains(meant: Meant, difference: Difference): boolean {
  return parts.every((part) => meant[part]?.test(difference[part]) ?? true);
}
