import { readdirSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';

/**
 * The directory with the subjects, recordings and known differences. It's relative to the
 * repository root, where commands and tests run.
 */
export const oracleFolder = 'test/oracle';

const changesSchema = v.optional(v.record(v.string(), v.unknown()));
const pathsSchema = v.optional(v.array(v.string()));
const manifestSchema = v.looseObject({
  apiVersion: v.string(),
  kind: v.string(),
  metadata: v.looseObject({ name: v.optional(v.string()), namespace: v.optional(v.string()) }),
});

const stepFields = {
  create: changesSchema,
  update: changesSchema,
  status: changesSchema,
  subresource: v.optional(v.string()),
  request: v.optional(v.pipe(v.string(), v.regex(/^[A-Z]+ [/$]\S*$/))),
  body: v.optional(v.unknown()),
  query: v.optional(v.string()),
  headers: v.optional(v.record(v.string(), v.string())),
};

const caseSchema = v.strictObject({
  ...stepFields,
  given: changesSchema,
  givenStatus: changesSchema,
  before: v.optional(v.array(v.strictObject(stepFields))),
  ignore: pathsSchema,
});

const subjectSchema = v.strictObject({
  needs: v.optional(v.array(manifestSchema), []),
  settleSeconds: v.optional(v.number()),
  path: v.optional(v.string()),
  manifest: manifestSchema,
  status: changesSchema,
  vary: pathsSchema,
  skip: v.optional(v.array(v.string()), []),
  ignore: v.optional(v.array(v.string()), ['metadata.managedFields']),
  cases: v.optional(v.record(v.string(), caseSchema), {}),
});

export type Manifest = v.InferOutput<typeof manifestSchema>;

/** One request and the state that it starts from. See test/README.md for the fields. */
export type Case = v.InferOutput<typeof caseSchema>;

/** A valid manifest and the requests to try with it, read from a file in subjects/. */
export type Subject = v.InferOutput<typeof subjectSchema> & { readonly name: string };

export function listSubjects(): string[] {
  return readdirSync(`${oracleFolder}/subjects`)
    .map((file) => file.replace(/\.yaml$/, ''))
    .sort();
}

export function readSubject(name: string): Subject {
  const file = `${oracleFolder}/subjects/${name}.yaml`;
  const data = parse(readFileSync(file, 'utf8'), { merge: true, maxAliasCount: -1 });
  const result = v.safeParse(subjectSchema, data);
  if (!result.success)
    throw new Error(`${file} isn't a valid subject:\n${v.summarize(result.issues)}`);
  return { ...result.output, name };
}
