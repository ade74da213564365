import { Grader } from '../engine/grader.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { type RatedQuestion, type Trace, traceCalls } from './call-questions.ts';
import type { InterviewQuestion, PassingFile, Question, SearchOptions } from './question.ts';
import { RuleSearch } from './rule-questions.ts';
import { Solution } from './solution.ts';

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
const goodRating = 1.25;

/** A higher bar would leave a short file with so few questions that every seed asks them. */
const fairRating = -0.4;
/** Few tests make a good rule question, so some sheets try the other kinds first. */
const ruleChance = 2 / 3;
/** If the sheet still has room after all files, it settles for easier or longer questions. */
const lastResortRating = -2.5;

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
      await fillSheet(questions, pool, fairRating);
      if (questions.length === maxQuestions || pools.length === maxFiles) break;
    }
    for (const pool of pools) await fillSheet(questions, pool, lastResortRating);
    return result;
  } finally {
    await grader.close();
  }
}

async function fillSheet(
  questions: InterviewQuestion[],
  pool: QuestionPool,
  minRating: number,
): Promise<void> {
  const hasRoom = (kind: Kind) =>
    questions.filter((each) => each.kind === kind).length < maxPerKind;
  for (const kinds of pool.listTurns()) {
    if (questions.length === maxQuestions) return;
    const question = await pool.take(kinds.filter(hasRoom), minRating);
    if (question) questions.push(question);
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
    if (record?.status === 'passed') yield new QuestionPool(solution);
  }
}

/** The questions about one file. No two that are taken share a line, or one would answer the other. */
class QuestionPool {
  private readonly usedLines: number[] = [];
  private readonly usedCallees = new Set<number>();
  private trace: Trace | undefined;
  private rules: RuleSearch | undefined;

  constructor(private readonly solution: Solution) {}

  /** Each turn takes a question of one of its kinds, while the sheet has room. */
  listTurns(): Kind[][] {
    const early: Kind[][] = this.solution.draw('turns') < ruleChance ? [['rule']] : [];
    return [['symptom'], ...early, ['symptom', 'value'], ['symptom', 'value'], ['rule'], ['rule']];
  }

  async take(kinds: readonly Kind[], minRating: number): Promise<InterviewQuestion | undefined> {
    this.trace ??= await traceCalls(this.solution);
    this.rules ??= new RuleSearch(this.solution, this.trace.findings);
    const question = kinds.includes('rule')
      ? await this.rules.next(this.usedLines, minRating < fairRating)
      : this.draw(this.trace, kinds, minRating);
    this.usedLines.push(...(question?.lines ?? []));
    const { source, listing } = this.solution;
    return question && { ...question, source, listing };
  }

  private draw(
    { questions }: Trace,
    kinds: readonly Kind[],
    minRating: number,
  ): Question | undefined {
    const { solution, usedLines } = this;

    const usedFunctions = usedLines.map((line) => solution.program.findFunction(line));
    // Each line gets one lot, however many questions there are about it.
    const rank = ({ kind, callee, rating, input, lines: [line] }: RatedQuestion) =>
      Math.min(rating, goodRating) +
      luck * solution.draw(`${kind} ${line}`) +
      solution.draw(`${input}`) / 2 +
      // A sheet should vary its kinds and functions, and it starts with a symptom.
      +(kind === 'value') / 2 -
      +(
        this.usedCallees.has(callee) || usedFunctions.includes(solution.program.findFunction(line!))
      );
    const candidates = questions.filter(
      (each) =>
        kinds.includes(each.kind) &&
        each.rating > minRating &&
        !each.lines.some((line) => usedLines.includes(line)),
    );

    const [best] = candidates.sort((a, b) => rank(b) - rank(a));
    if (best) this.usedCallees.add(best.callee);
    return best;
  }
}
