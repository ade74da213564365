import * as v from 'valibot';

/** What produced a score: hashes of the solution and the suite, the seed and the grader's version. */
export interface GradingInputs {
  /** Null if the class's copy of the files was deleted. */
  readonly submission: string | null;
  readonly suite: string;
  readonly seed?: number | undefined;
  readonly version: string;
}

const format = 'course/hand-in-scores/v1';

const amount = v.pipe(v.number(), v.finite(), v.minValue(0));
const ScoreSchema = v.object({
  /** The exercise's path in the workspace. */
  file: v.pipe(v.string(), v.regex(/^\S{1,100}$/)),
  /** `error` means that the file is in the archive, but doesn't run. */
  outcome: v.picklist(['graded', 'error', 'missing']),
  /** Null unless the file was graded and is worth something in the student's assignment. */
  points: v.nullable(v.object({ earned: amount, worth: v.pipe(amount, v.gtValue(0)) })),
});
const ScoresSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ format: v.literal(format), scores: v.array(ScoreSchema) }),
);

/** What `hand-in` found that a file scored. */
export type HandInScore = v.InferOutput<typeof ScoreSchema>;

/**
 * What a hand-in.txt says that a file scored. Students can edit it, so it never earns points. A
 * class stores it as JSON.
 */
export type RecordedScore = v.InferOutput<typeof RecordedScoreSchema>;

export const RecordedScoreSchema = v.object({
  ...v.pick(ScoreSchema, ['file', 'points']).entries,
  /** Older versions didn't record these. */
  inputs: v.optional(
    v.object({
      submission: v.nullable(v.string()),
      suite: v.string(),
      // A student can write a seed that is too large for JSON.
      seed: v.fallback(v.optional(v.number()), undefined),
      version: v.string(),
    }),
  ),
});

const scoresLine = /^Scores: (.*)/m;
/** Archives from before the scores line only have their English summary. */
const summaryLine = /^ {2}(\S{1,100}) {2,100}(\S.{0,300})/gm;
const inputsLine =
  /^Graded (\S+): code (\w{1,64}), tests (\w{1,64}), seed (\d+), grader (\S{1,40})$/gm;

/** Formats the line of hand-in.txt that lets a class explain why its own score differs. */
export function formatGradingInputs(file: string, inputs: GradingInputs): string {
  const { submission, suite, seed, version } = inputs;
  return `Graded ${file}: code ${submission}, tests ${suite}, seed ${seed}, grader ${version}`;
}

/** Formats the line of hand-in.txt that has the scores as data. */
export function formatScores(scores: readonly HandInScore[]): string {
  return `Scores: ${JSON.stringify({ format, scores })}`;
}

/**
 * Reads the scores in a hand-in.txt from any release, by file. Falls back on the summary if the
 * scores line is missing, invalid or in another format.
 */
export function parseRecordedScores(
  text: string,
): ReadonlyMap<string, HandInScore & RecordedScore> {
  const inputs = new Map<string, GradingInputs>();
  for (const [, file = '', submission = '', suite = '', seed, version = ''] of text.matchAll(
    inputsLine,
  ))
    inputs.set(file, { submission, suite, seed: Number(seed), version });
  const data = v.safeParse(ScoresSchema, scoresLine.exec(text)?.[1]);
  const scores = data.success
    ? data.output.scores
    : Array.from(text.matchAll(summaryLine), parseSummaryLine);
  return new Map(scores.map((score) => [score.file, { ...score, inputs: inputs.get(score.file) }]));
}

function parseSummaryLine([, file = '', status = '']: RegExpMatchArray): HandInScore {
  const match = /^([\d.]{1,24}) of ([\d.]{1,24}) /.exec(status);
  if (!match)
    return { file, outcome: status.startsWith('missing') ? 'missing' : 'error', points: null };
  const earned = Number(match[1]);
  const worth = Number(match[2]);
  return { file, outcome: 'graded', points: earned >= 0 && worth > 0 ? { earned, worth } : null };
}
