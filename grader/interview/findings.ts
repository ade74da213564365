import * as v from 'valibot';
import type { TestResult } from '../verdict/record.ts';

const index = v.pipe(v.number(), v.integer());
const texts = v.array(v.string());

const symptomSchema = v.object({
  /** What differs: the result, the state afterward, or the count or an argument of outgoing calls. */
  type: v.picklist(['returns', 'state', 'count', 'argument']),
  /** A place such as `result[0].port`, or the function that's called. Empty for a whole result. */
  path: v.string(),
  /** The place within an argument. */
  field: v.optional(v.string()),
  /** Empty if there is no such entry. */
  right: v.string(),
  wrong: v.string(),
});

const call = {
  /** An index into the program's functions. */
  callee: index,
  input: texts,
  /** How many operands the call evaluates, as a measure of how hard it is to follow. */
  effort: v.number(),
  /** The functions that the call runs, starting with the callee. */
  functions: v.array(index),
  /** The mutations whose code the call runs. */
  covered: v.array(index),
  /** Those that cause the symptom or change the value, each with the values of its subject. */
  causes: v.pipe(v.array(v.object({ mutation: index, values: texts })), v.nonEmpty()),
};

const findingSchema = v.variant('kind', [
  v.object({
    ...call,
    kind: v.literal('symptom'),
    symptom: symptomSchema,
    /** The share of the function's calls so far in which the first cause had any symptom. */
    frequency: v.number(),
  }),
  v.object({
    ...call,
    kind: v.literal('value'),
    watch: index,
    values: texts,
    /** True if the call also returns this value. */
    isResult: v.boolean(),
  }),
]);

/** The first difference between the right and a wrong outcome of a call. */
export type Symptom = v.InferOutput<typeof symptomSchema>;
/** What the tracer found out about one call with a small input. */
export type Finding = v.InferOutput<typeof findingSchema>;

/** Reads the findings that the tracer printed. A test's output may be cut off in mid-line. */
export function parseFindings({ output }: Pick<TestResult, 'output'>): Finding[] {
  const lineSchema = v.pipe(v.string(), v.parseJson(), findingSchema);
  return output
    .split('\n')
    .map((line) => v.safeParse(lineSchema, line))
    .flatMap((result) => (result.success ? [shortenTimes(result.output)] : []));
}

/** Writes times in milliseconds as `T + 500`, which a teacher can read aloud. */
function shortenTimes(finding: Finding): Finding {
  const timePattern = /(?<![\w.-])1[5-9]\d{11}(?![\w.])/g;
  const json = JSON.stringify(finding);
  const start = Math.min(...(json.match(timePattern) ?? []).map(Number));
  if (start === Infinity) return finding;
  const shorten = (text: string) =>
    text.replace(timePattern, (time) => (+time === start ? 'T' : `T + ${+time - start}`));
  const short: Finding = JSON.parse(json, (_, value) =>
    typeof value === 'string' ? shorten(value) : value,
  );
  return { ...short, input: [...short.input, `(T is the time ${start}.)`] };
}
