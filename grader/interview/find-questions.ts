import { Grader } from '../engine/grader.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { type RatedQuestion, traceCalls } from './call-questions.ts';
import type { InterviewQuestion, PassingFile, Question, SearchOptions } from './question.ts';
import { Solution } from './solution.ts';
import { findTestQuestion } from './test-question.ts';
import { listFields } from './variables.ts';

export interface SearchResult {
  readonly questions: InterviewQuestion[];
  /** The record of each unchanged file that was tried. Only those that pass are used. */
  readonly originals: Map<PassingFile, ResultRecord | null>;
  /** The files whose syntax isn't supported, with the parser's message. */
  readonly unsupported: Map<PassingFile, string>;
}

type Kind = Question['kind'];

const maxQuestions = 3;
const maxPerKind = 2;
/** A sheet stays with one file if it can, because it takes time to get one's bearings. */
const maxFiles = 2;
/** The seed adds up to this much to a rating, so that the best question isn't always the one asked. */
const luck = 3.5;
/** A better rating is no further advantage, which keeps the pool wide. */
const goodRating = 1.5;

/** A higher bar would leave a short file with so few questions that every seed asks them. */
const fairRating = 0;
/** Two good questions beat three with a giveaway, so only a shorter sheet settles for less. */
const fallbacks = [
  { size: 2, minRating: -1.5 },
  { size: 1, minRating: -Infinity },
];
/** Within a function, lines that are closer than this have the same answer from memory. */
const minLineGap = 10;

/** Finds up to three questions about one student's files. */
export async function findQuestions(
  files: readonly PassingFile[],
  options: SearchOptions,
): Promise<SearchResult> {
  const result: SearchResult = { questions: [], originals: new Map(), unsupported: new Map() };
  const { questions } = result;
  const grader = Grader.open(options.sandbox);
  try {
    const pools: QuestionPool[] = [];
    for await (const pool of openPools(files, grader, options, result)) {
      pools.push(pool);
      fillSheet(questions, pool, maxQuestions, fairRating);
      if (questions.length === maxQuestions || pools.length === maxFiles) break;
    }
    for (const { size, minRating } of fallbacks)
      for (const pool of pools) fillSheet(questions, pool, size, minRating);
    for (const { solution } of pools) {
      const question = questions.length === 0 && (await findTestQuestion(solution));
      if (question)
        questions.push({ ...question, source: solution.source, listing: solution.listing });
    }
    return result;
  } finally {
    await grader.close();
  }
}

function fillSheet(
  questions: InterviewQuestion[],
  pool: QuestionPool,
  size: number,
  minRating: number,
): void {
  const hasRoom = (kind: Kind) =>
    questions.filter((each) => each.kind === kind).length < maxPerKind;
  while (questions.length < size) {
    const question = pool.take(({ kind, rating }) => hasRoom(kind) && rating > minRating);
    if (!question) return;
    questions.push(question);
  }
}

/** Draws the files to ask about. The more code the student wrote in one, the better its chance. */
async function* openPools(
  files: readonly PassingFile[],
  grader: Grader,
  options: SearchOptions,
  { originals, unsupported }: SearchResult,
): AsyncGenerator<QuestionPool> {
  const solutions = files.flatMap((source) => {
    try {
      return new Solution(source, grader, options);
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof RangeError)) throw error;
      unsupported.set(source, error.message);
      return [];
    }
  });
  const drawLot = (solution: Solution) => solution.draw('file') ** (1 / solution.mutations.length);
  for (const solution of solutions.sort((a, b) => drawLot(b) - drawLot(a))) {
    const record = await solution.grade(solution.source.text, { bail: 1 });
    originals.set(solution.source, record);
    if (record?.status === 'passed') yield new QuestionPool(solution, await traceCalls(solution));
  }
}

/** The questions about one file. */
class QuestionPool {
  private readonly taken: RatedQuestion[] = [];

  constructor(
    readonly solution: Solution,
    private readonly questions: readonly RatedQuestion[],
  ) {}

  take(isWanted: (question: RatedQuestion) => boolean): InterviewQuestion | undefined {
    const { solution, taken } = this;
    // Each line gets one lot, however many questions there are about it.
    const rank = ({ kind, call, rating, lines: [line] }: RatedQuestion) =>
      Math.min(rating, goodRating) +
      luck * solution.draw(`${kind} ${line}`) +
      solution.draw(`${call.input}`) / 2 +
      +(kind === 'symptom') -
      +taken.some((other) => other.call.callee === call.callee);
    const [best] = this.questions
      .filter((each) => isWanted(each) && !taken.some((other) => overlaps(each, other)))
      .sort((a, b) => rank(b) - rank(a));
    if (!best) return undefined;
    taken.push(best);
    return { ...best, source: solution.source, listing: solution.listing };
  }
}

/** Returns whether an earlier question `b`, or its answer, would give away a part of `a`. */
function overlaps(a: RatedQuestion, b: RatedQuestion): boolean {
  const { program, callee, state } = a.call;
  const [lineA, lineB] = [a.lines[0]!, b.lines[0]!];
  const isSameTour =
    state.length > 0 ? `${state}` === `${b.call.state}` : a.kind === 'value' && b.kind === 'value';
  return (
    a.lines.includes(lineB) ||
    b.lines.includes(lineA) ||
    listFields(b.closed.prompt.text).some((name) => state.includes(name)) ||
    a.closed.prompt.text === b.closed.prompt.text ||
    (callee === b.call.callee && isSameTour) ||
    (program.findFunction(lineA) === program.findFunction(lineB) &&
      Math.abs(lineA - lineB) < minLineGap)
  );
}
