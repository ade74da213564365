import { readdirSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';

/** Where the subjects, the recordings and the meant differences are. Commands and tests run in the clone's root. */
export const oracleFolder = 'test/oracle';

const changes = v.optional(v.record(v.string(), v.unknown()));
const paths = v.optional(v.array(v.string()));
const manifest = v.looseObject({
  apiVersion: v.string(),
  kind: v.string(),
  metadata: v.looseObject({ name: v.optional(v.string()), namespace: v.optional(v.string()) }),
});

const step = {
  create: changes,
  update: changes,
  status: changes,
  subresource: v.optional(v.string()),
  request: v.optional(v.pipe(v.string(), v.regex(/^[A-Z]+ [/$]\S*$/))),
  body: v.optional(v.unknown()),
  query: v.optional(v.string()),
  headers: v.optional(v.record(v.string(), v.string())),
};

const writtenCase = v.strictObject({
  ...step,
  given: changes,
  givenStatus: changes,
  before: v.optional(v.array(v.strictObject(step))),
  ignore: paths,
});

const subject = v.strictObject({
  needs: v.optional(v.array(manifest), []),
  settleSeconds: v.optional(v.number()),
  path: v.optional(v.string()),
  manifest,
  status: changes,
  vary: paths,
  skip: v.optional(v.array(v.string()), []),
  ignore: v.optional(v.array(v.string()), ['metadata.managedFields']),
  cases: v.optional(v.record(v.string(), writtenCase), {}),
});

export type Manifest = v.InferOutput<typeof manifest>;

/** One request, and what is there before it. test/README.md explains the fields. */
export type Case = v.InferOutput<typeof writtenCase>;

/** A valid manifest, and what is asked about it. */
export type Subject = v.InferOutput<typeof subject> & { readonly name: string };

export function listSubjects(): string[] {
  return readdirSync(`${oracleFolder}/subjects`)
    .map((file) => file.replace(/\.yaml$/, ''))
    .sort();
}

export function readSubject(name: string): Subject {
  const file = `${oracleFolder}/subjects/${name}.yaml`;
  const data = parse(readFileSync(file, 'utf8'), { merge: true, maxAliasCount: -1 });
  const read = v.safeParse(subject, data);
  if (!read.success) throw new Error(`${file} is no subject:\n${v.summarize(read.issues)}`);
  return { ...read.output, name };
}
