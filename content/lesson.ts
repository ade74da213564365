import type { Token } from 'marked';
import type { SimulationInput } from '../grader/index.ts';
import type { Wording } from './wording.ts';

/** A source that a lesson cites. */
export interface Source {
  readonly title: string;
  readonly url?: string;
}

/** A claim from older material (`was`), and what's true today (`now`). */
export interface Outdated {
  readonly was: string;
  readonly now: string;
}

/**
 * A lesson's metadata, from its front matter and directory name. It's enough for listing lessons.
 */
export interface LessonHead {
  /** `<component>/<name>`, without the number: `etcd/revisions`. */
  readonly id: string;
  readonly component: string;
  /** The position within the component. It can change without affecting anyone's progress. */
  readonly number: number;
  readonly title: string;
  readonly summary: string;
  readonly minutes: number;
  readonly sources: readonly Source[];
  readonly outdated: readonly Outdated[];
  /** The requested language, or English if there's no translation. */
  readonly language: string;
  /** Set only for a translation. */
  readonly wording?: Wording;
  /** The absolute path of the Markdown file. */
  readonly file: string;
}

/** A parsed and validated lesson. */
export interface Lesson extends LessonHead {
  /** The raw Markdown below the front matter. */
  readonly body: string;
  /** The body, split into blocks at each special fence. */
  readonly blocks: readonly LessonBlock[];
}

export type LessonBlock = MarkdownBlock | QuizBlock | DiagramBlock | SimulationBlock | TryBlock;

/** Prose, as tokens from marked's lexer. Each `[[term]]` is a `term` token. */
export interface MarkdownBlock {
  readonly type: 'markdown';
  readonly tokens: readonly Token[];
  readonly text: string;
}

export interface QuizBlock {
  readonly type: 'quiz';
  readonly questions: readonly Question[];
  /** The questions that the lesson doesn't show, so that they're new in a checkpoint. */
  readonly checkpointQuestions?: readonly Question[];
  /** The questions with a `bug`, which only the recap asks. */
  readonly bugQuestions?: readonly Question[];
}

/** A text diagram of at most 76 columns, with a description for screen readers. */
export interface DiagramBlock {
  readonly type: 'diagram';
  readonly alt: string;
  readonly lines: readonly string[];
}

export interface SimulationBlock {
  readonly type: 'simulation';
  /** The ID of the exercise that the simulation belongs to. */
  readonly name: string;
  /** The simulation's own title, if known. */
  readonly title?: string;
  readonly experiment?: Experiment;
}

/** A script that guides the reader through a simulation's first run, with the reference solutions. */
export interface Experiment {
  /** The inputs that are applied before the reader sees anything. */
  readonly setup: readonly SimulationInput[];
  readonly tasks: readonly Task[];
}

/** One part of an experiment. All of its text is plain. */
export interface Task {
  readonly instruction: string;
  readonly prediction?: Prediction;
  /** Each move takes one key press or click, and applies these inputs. */
  readonly moves: readonly (readonly SimulationInput[])[];
  /** What happened, and why. */
  readonly result: string;
}

/** A question that the reader answers before a task's first move. */
export interface Prediction {
  readonly question: string;
  readonly options: readonly string[];
  /** The index of the correct option. */
  readonly answer: number;
}

/** Lists all of an experiment's inputs, in order. */
export function listExperimentInputs({ setup, tasks }: Experiment): SimulationInput[] {
  return [...setup, ...tasks.flatMap(({ moves }) => moves.flat())];
}

/**
 * The title of a lesson's last section, which isn't needed for the exercise. The terminal shows it
 * collapsed.
 */
export const moreTitle = 'More';

/** Commands for readers to try on their own cluster. A test runs all of them. */
export interface TryBlock {
  readonly type: 'try';
  readonly steps: readonly TryStep[];
}

/** A command and the output lines it `shows`, in which `…` matches anything. */
export interface TryStep {
  readonly command: string;
  readonly shows: readonly string[];
}

/** A quiz question with exactly one correct choice. Its ID is unique within the lesson. */
export interface Question {
  readonly id: string;
  /** Whether only checkpoints ask it. */
  readonly checkpoint?: boolean;
  readonly bug?: Bug;
  /** One paragraph of Markdown, like a choice's `text` and `why`. */
  readonly question: string;
  readonly choices: readonly Choice[];
}

/** The symptom in a "Which bug is this?" question. */
export interface Bug {
  /** The exercise whose code has the bug. */
  readonly exercise: string;
  /** Shell commands, and what they print on a cluster that runs the correct choice's mutant. */
  readonly output: string;
}

export interface Choice {
  readonly text: string;
  readonly correct: boolean;
  /** In a question with a `bug`, the mutant that this choice describes. */
  readonly mutant?: string;
  /** Explains why the choice is right or wrong. */
  readonly why: string;
}

/** Lists the questions from all of a lesson's quizzes, in order. */
export function listQuestions(lesson: Pick<Lesson, 'blocks'>): Question[] {
  return lesson.blocks.flatMap((block) => (block.type === 'quiz' ? block.questions : []));
}

/** Lists the questions that a lesson reserves for checkpoints. */
export function listCheckpointQuestions({ blocks }: Pick<Lesson, 'blocks'>): Question[] {
  return blocks.flatMap((block) => (block.type === 'quiz' && block.checkpointQuestions) || []);
}

/** Lists a lesson's "Which bug is this?" questions. */
export function listBugQuestions({ blocks }: Pick<Lesson, 'blocks'>): Question[] {
  return blocks.flatMap((block) => (block.type === 'quiz' && block.bugQuestions) || []);
}
