/** What produced a score: hashes of the solution and the suite, the seed and the grader's version. */
export interface GradingInputs {
  /** Null if the class's copy of the files was deleted. */
  readonly submission: string | null;
  readonly suite: string;
  readonly seed?: number | undefined;
  readonly version: string;
}

/**
 * What a hand-in.txt says that a file scored. Students can edit it, so it never earns points.
 * Stored as JSON.
 */
export interface RecordedScore {
  /** The exercise's path in the workspace. */
  readonly file: string;
  /** The rest of the file's line, as written. */
  readonly status: string;
  /** Null if the file is missing or doesn't run. The scale is that of the student's assignment. */
  readonly points: { readonly earned: number; readonly worth: number } | null;
  /** Older versions didn't record these. */
  readonly inputs?: GradingInputs | undefined;
}

/** Every release has written these lines in English. */
const statusLine = /^ {2}(\S{1,100}) {2,100}(\S.{0,300})/gm;
const inputsLine =
  /^Graded (\S+): code (\w{1,64}), tests (\w{1,64}), seed (\d+), grader (\S{1,40})$/gm;

/** Formats the line of hand-in.txt that lets a class explain why its own score differs. */
export function formatGradingInputs(file: string, inputs: GradingInputs): string {
  const { submission, suite, seed, version } = inputs;
  return `Graded ${file}: code ${submission}, tests ${suite}, seed ${seed}, grader ${version}`;
}

/** Reads the scores in a hand-in.txt from any release, by file. Ignores malformed lines. */
export function parseRecordedScores(text: string): ReadonlyMap<string, RecordedScore> {
  const inputs = new Map<string, GradingInputs>();
  for (const [, file = '', submission = '', suite = '', seed, version = ''] of text.matchAll(
    inputsLine,
  ))
    inputs.set(file, { submission, suite, seed: Number(seed), version });
  const scores = new Map<string, RecordedScore>();
  for (const [, file = '', status = ''] of text.matchAll(statusLine))
    scores.set(file, { file, status, points: parsePoints(status), inputs: inputs.get(file) });
  return scores;
}

function parsePoints(status: string): RecordedScore['points'] {
  const match = /^([\d.]{1,24}) of ([\d.]{1,24}) /.exec(status);
  const [earned, worth] = [Number(match?.[1]), Number(match?.[2])];
  return earned >= 0 && worth > 0 ? { earned, worth } : null;
}
