import { type Exercise, readTextFile } from '../../exercises/index.ts';
import { VariantGrader } from '../author/variant-grader.ts';
import { hashText } from '../bundle/hash.ts';
import { Grader } from '../engine/grader.ts';
import { wasCancelled } from '../engine/was-cancelled.ts';
import { parseRules, type Rule } from '../report/brief-rules.ts';
import type { SandboxPolicy } from '../sandbox/sandbox-pool.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { type Answer, explainChange, maxFailedTests } from './explain-change.ts';
import { type DiffLine, diffLine, type LineEdit } from './line-edit.ts';
import { type Change, listChanges } from './list-changes.ts';

/** A student's file that passed its tests. `file` is relative to `root`, which is never changed. */
export interface PassingFile {
  readonly exercise: Exercise;
  readonly hasCustomSuite?: boolean | undefined;
  readonly root: string;
  readonly file: string;
  readonly text: string;
}

/** Asks what goes wrong if a line is changed. */
export interface InterviewQuestion {
  readonly source: PassingFile;
  readonly edit: LineEdit;
  /** The edit with the code around it, where null marks a gap. */
  readonly diff: readonly (DiffLine | null)[];
  readonly answer: Answer;
}

export interface SearchOptions {
  readonly seed: string;
  readonly sandbox: SandboxPolicy;
  /** Returns the version of the stub that a student started from, whose code isn't theirs. */
  readonly findStub: (exercise: Exercise, text: string) => string;
  readonly progress?: ((progress: { done: number; all: number }) => void) | undefined;
  /** Cancels the search, which then rejects with GradingCancelled. */
  readonly signal?: AbortSignal | undefined;
}

interface Candidate {
  readonly source: PassingFile;
  readonly change: Change;
  /** The change's score, plus a random amount below 1 that depends on the seed. */
  readonly priority: number;
}

const maxQuestions = 3;
/**
 * The search is limited by a count of gradings, so that its result doesn't depend on the machine.
 * A slow suite or a timeout counts as several.
 */
const maxGradings = 40;
const typicalGradingMs = 500;
const slowSuiteGradings = 5;

/**
 * Finds up to three questions about one student's files, by changing a line and grading the result.
 * `originals` has the record of each unchanged file that was tried. Only those that pass are used.
 */
export async function findQuestions(files: readonly PassingFile[], options: SearchOptions) {
  const search = new QuestionSearch(options);
  try {
    return { questions: await search.run(files), originals: search.originals };
  } finally {
    await search.close();
  }
}

class QuestionSearch {
  readonly originals = new Map<PassingFile, ResultRecord | null>();
  private readonly grader: Grader;
  private readonly variantGraders = new Map<PassingFile, VariantGrader>();
  private readonly tried: (Candidate & { readonly answer: Answer | null })[] = [];
  private gradings = 0;

  constructor(private readonly options: SearchOptions) {
    this.grader = Grader.open(options.sandbox);
  }

  async run(files: readonly PassingFile[]): Promise<InterviewQuestion[]> {
    let candidates = files.flatMap((source) => listCandidates(source, this.options));
    const questions: InterviewQuestion[] = [];
    while (
      candidates.length > 0 &&
      questions.length < maxQuestions &&
      this.gradings < maxGradings
    ) {
      const next = candidates.reduce((a, b) => (this.rank(b) > this.rank(a) ? b : a));
      const { source, change } = next;
      if (!this.originals.has(source))
        this.originals.set(source, await this.grade(source, source.text));
      const isPassing = this.originals.get(source)?.status === 'passed';
      const answer = isPassing ? await this.findAnswer(next) : null;
      this.tried.push({ ...next, answer });
      if (answer) questions.push(createQuestion(next, answer));
      const isUsedUp = (other: Change) =>
        !isPassing || (answer ? other.edit.line === change.edit.line : other === change);
      candidates = candidates.filter((other) => other.source !== source || !isUsedUp(other.change));
    }
    return questions;
  }

  async close(): Promise<void> {
    await this.grader.close();
    for (const variantGrader of this.variantGraders.values()) await variantGrader.close();
  }

  /**
   * Prefers exercises, functions and kinds of mistake that have no question yet, with few failed
   * tries and cheap tests.
   */
  private rank({ source, change, priority }: Candidate): number {
    let rank = priority - (source.exercise.slow ? 5 : 0) - (this.originals.has(source) ? 0 : 0.25);
    // A student who has explained one kind of mistake has a stock answer for the next.
    rank -= this.tried.filter((each) => each.answer && each.change.kind === change.kind).length;
    for (const earlier of this.tried.filter((each) => each.source === source)) {
      rank -= earlier.answer ? 0.5 : 0.02;
      if (earlier.change.functionStart === change.functionStart)
        rank -= earlier.answer ? 0.5 : 0.15;
    }
    return rank;
  }

  /** Returns null if the change makes a poor question, or breaks a rule that already has one. */
  private async findAnswer({ source, change }: Candidate): Promise<Answer | null> {
    const record = await this.grade(source, change.apply());
    const answer = record && explainChange(record, createRuleLookup(source));
    const covered = this.tried.flatMap(
      (each) => (each.source === source && each.answer?.topics) || [],
    );
    return answer?.topics.some((topic) => covered.includes(topic)) ? null : answer;
  }

  /** Grades a version of the file. Returns null as soon as one test times out. */
  private async grade(source: PassingFile, text: string): Promise<ResultRecord | null> {
    const { exercise, root, file } = source;
    const { signal, progress } = this.options;
    progress?.({ done: Math.min(this.gradings, maxGradings), all: maxGradings });
    this.gradings += exercise.slow ? slowSuiteGradings : 1;
    // A slow exercise would report early on any failure, not just on a timeout.
    const variantGrader =
      this.variantGraders.get(source) ??
      new VariantGrader({ ...exercise, file, slow: false }, this.grader, root);
    this.variantGraders.set(source, variantGrader);
    const timeout = new AbortController();
    try {
      return await variantGrader.grade(text, {
        bail: maxFailedTests + 1,
        // This grader only ever runs one student's code.
        owner: 'student',
        onEarly: () => timeout.abort(),
        signal: AbortSignal.any(signal ? [signal, timeout.signal] : [timeout.signal]),
      });
    } catch (error) {
      if (signal?.aborted || !wasCancelled(error)) throw error;
      this.gradings += Math.ceil(exercise.timeLimitMs / typicalGradingMs);
      return null;
    }
  }
}

function listCandidates(source: PassingFile, { seed, findStub }: SearchOptions): Candidate[] {
  const { exercise, text } = source;
  return listChanges(text, findStub(exercise, text)).map((change, index) => {
    const random =
      Number.parseInt(hashText(`${seed} ${exercise.id} ${index}`).slice(-4), 16) / 0x10000;
    return { source, change, priority: change.score + random };
  });
}

function createQuestion({ source, change }: Candidate, answer: Answer): InterviewQuestion {
  const { edit } = change;
  const diff = change.excerpt().flatMap((line) => line && diffLine(line, edit));
  return { source, edit, diff, answer };
}

/** A custom test may check a rule of the teacher's own, unless it names one from the brief. */
function createRuleLookup({ exercise, hasCustomSuite }: PassingFile): (test: TestResult) => Rule[] {
  const rules = parseRules(readTextFile(exercise, 'brief').text, getExerciseSteps(exercise));
  return ({ name, message }) =>
    hasCustomSuite && !/\brules? \d/i.test(`${name} ${message}`) ? [] : rules;
}
