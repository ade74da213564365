import type { SceneEvent } from '../../cluster/index.ts';
import type { Wording } from '../../content/index.ts';
import type { Exercise, Guide } from '../../exercises/index.ts';
import type {
  ResultRecord,
  SimulationFrame,
  SimulationInput,
  TestResult,
} from '../../grader/index.ts';
import type {
  CheckpointQuestion,
  DiffLine,
  EarlierWork,
  GradingTrigger,
  LostWorkspace,
  OutlineItem,
  Place,
  Position,
  Progress,
  RegradeListener,
} from '../../learner/index.ts';
import type { StatsByExercise } from '../built/built.ts';

/** The text of an exercise that learners may read. */
export interface ExerciseText {
  /** Markdown. */
  readonly brief: string;
  /** The hint levels of each test group, in suite order. */
  readonly hints: readonly { readonly group: string; readonly levels: readonly string[] }[];
  readonly guide?: Guide | undefined;
  /** Translation metadata for each of the three texts, if it's translated. */
  readonly wordings?: Readonly<Record<'brief' | 'hints' | 'guide', Wording | undefined>>;
  /** The English brief, when another language is selected. */
  readonly originalBrief?: string;
}

/** Identifies a lesson or an exercise. */
export type ItemRef = Pick<OutlineItem, 'kind' | 'id'>;

/** A document for the global search: a lesson, an exercise's brief or a glossary definition. */
export interface SearchDocument {
  readonly kind: 'lesson' | 'exercise' | 'term';
  readonly id: string;
  readonly title: string;
  /** The names that lessons use to link to a term. Defaults to the title. */
  readonly names?: readonly string[];
  /** Markdown. */
  readonly text: string;
}

/**
 * Stores the learner's progress. Each `save…` method writes to disk before it returns, or throws.
 */
export interface ProgressPort {
  read(): Progress;
  savePlace(place: Place): void;
  /** Makes "Next" follow a milestone, or the core path if it's undefined. */
  saveMilestone(milestone: string | undefined): void;
  /** Saves the skips of a `Move`. */
  saveSkips(keys: readonly string[]): void;
  saveShowsAll(showsAll: boolean): void;
  saveEndingSeen(ending: string): void;
  saveLessonPosition(lesson: string, position: Position): void;
  saveLessonRead(lesson: string): void;
  saveAnswer(lesson: string, question: string, choice: number): void;
  saveCheckpointAnswer(milestone: string, question: CheckpointQuestion, choice: number): void;
  /** Saves that the recap showed these questions, so that it shows no more today. */
  saveReviewShown(questions: readonly CheckpointQuestion[]): void;
  /** Saves the answer to one of the recap's questions. */
  saveReview(question: CheckpointQuestion, choice: number): void;
  /** Saves the reading position in an exercise's brief. */
  saveBriefPosition(exercise: string, position: Position): void;
  saveHint(exercise: string, group: string, revealed: number): void;
  saveSolutionSeen(exercise: string): void;
  /** Saves how many of a goal's hints have been revealed. */
  saveGoalHint(goal: string, hints: number): void;
  saveGoalReached(goal: string): void;
  saveVerdict(record: ResultRecord, trigger: GradingTrigger): void;
  /** Returns the exercise's saved verdict, unless its files have changed since. */
  lastVerdict(exercise: string): ResultRecord | null;
}

/**
 * Called when a test fails or times out while grading is still running. The partial record is for
 * display only.
 */
export type EarlyFailureCallback = (partialRecord: ResultRecord) => void;

/** Receives grading events while an exercise's file is being watched. */
export interface WatchListener {
  started(): void;
  early: EarlyFailureCallback;
  /** Called with the verdict, and again if type errors are added to it. */
  graded(record: ResultRecord): void;
  failed(error: Error): void;
}

/** Grades the learner's file. */
export interface GraderPort {
  /** Rejects with an error named GradingCancelled if the signal is aborted. */
  gradeNow(
    exercise: string,
    signal: AbortSignal,
    onEarlyFailure?: EarlyFailureCallback,
  ): Promise<ResultRecord>;
  /** Grades immediately and after every save. Returns a function that stops watching. */
  watch(exercise: string, listener: WatchListener): () => void;
  /** Makes the status of every exercise but the watched one match its files. */
  refreshStatus(onRegrade: RegradeListener): Promise<void>;
  /** Calls `onChange` when a refresh is due. Returns a function that stops watching. */
  watchWorkspace(onChange: () => Promise<void>): () => void;
  /** Replays the failing test with the given id. Resolves to null if it no longer fails. */
  trace(exercise: string, test: string): Promise<TestTrace | null>;
  /**
   * Returns the reasons to ask before a reset, as translated sentences. It may have to grade, which
   * can take seconds.
   */
  reviewReset(exercise: string, target: ResetTarget): Promise<readonly string[]>;
}

/** Finds out whether files still pass. It saves nothing, and doesn't diagnose failures. */
export interface RegradePort {
  /** Yields each exercise's verdict. A caller that stops iterating skips the remaining ones. */
  regrade(
    exercises: readonly Exercise[],
    signal: AbortSignal,
  ): AsyncIterable<ResultRecord> | Iterable<ResultRecord>;
}

/** The replay of a failing test. */
export interface TestTrace {
  readonly test: TestResult;
  /** What happened, with one sentence or call per step. */
  readonly steps: readonly string[];
}

/** A loaded simulation. It supports one run at a time. */
export interface SimulationPlayer {
  readonly title: string;
  readonly about: string;
  /** Starts a run and applies the inputs. Returns every moment, starting with the initial one. */
  begin(seed: number, inputs: readonly SimulationInput[]): Promise<readonly SimulationFrame[]>;
  /** Applies more inputs to the current run and returns the new moments. */
  applyInputs(inputs: readonly SimulationInput[]): Promise<readonly SimulationFrame[]>;
  close(): Promise<void>;
}

/** Loads simulations. */
export interface SimulatorPort {
  /**
   * Returns the ids of the exercises whose code a simulation runs, starting with its own exercise.
   */
  parts(simulation: string): readonly string[];
  /**
   * `learnerParts` lists the exercises that run the learner's file instead of the reference
   * solution. Rejects with a message for the learner.
   */
  open(simulation: string, learnerParts: readonly string[]): Promise<SimulationPlayer>;
}

/** Plays scenes. */
export interface ScenePort {
  /**
   * Plays a scene, starting the cluster if necessary. The last event marks the end of the scene,
   * unless the signal aborts it.
   */
  playScene(scene: string, signal: AbortSignal): AsyncIterable<SceneEvent>;
}

/** What an exercise's files can go back to. `undo` means what its last reset or update replaced. */
export type ResetTarget = 'stub' | 'undo' | { readonly version: string };

/** A saved version of an exercise's files. `time` and `score` are formatted for display. */
export interface VersionSummary {
  /** Seven hex digits that never change. `course reset X --to ID` takes them. */
  readonly id: string;
  /** Such as "31 Dec 2026, 14:02". */
  readonly time: string;
  /** Such as "100 of 100", "30 of 100" or "not graded". */
  readonly score: string;
  readonly passed: boolean;
  /** Whether the files in the workspace are this version. */
  readonly isCurrent: boolean;
}

/** Access to the learner's workspace directory. */
export interface WorkspacePort {
  /** The absolute path of the workspace, or of where it would be created. */
  readonly path: string;
  /** Returns the command that changes to the workspace in a second terminal. */
  cd(): string;
  exists(): boolean;
  create(): void;
  /** Looks for a deleted or renamed workspace. Only called while there is no workspace. */
  earlierWork(): EarlierWork;
  restore(lost: LostWorkspace): Promise<void>;
  /** Returns the absolute path of the exercise's file. */
  fileOf(exercise: string): string;
  /** Resolves a workspace-relative path, with `/` separators, to an absolute one. */
  pathOf(file: string): string;
  /**
   * Returns the line of the step's TODO in the exercise's file, falling back to the definition of
   * `name`. Returns null if the file has neither.
   */
  lineToEdit(exercise: string, name: string | null, step: StepRef | null): number | null;
  /** Returns whether the exercise's file is still identical to the stub. */
  isUntouched(exercise: string): boolean;
  /** Compares the learner's file with the stub or the reference solution. */
  diff(exercise: string, against: 'stub' | 'reference'): readonly DiffLine[];
  /** Returns the source of the reference solution. Only called once it's unlocked. */
  solution(exercise: string): string;
  /** Lists the exercise's saved versions, newest first. */
  versions(exercise: string): readonly VersionSummary[];
  /** Returns what restoring a version would change. A `hunk-header` line names each file. */
  diffVersion(exercise: string, version: string): readonly DiffLine[];
  /**
   * Saves the files and replaces them. Call `GraderPort.reviewReset` first. Returns those that
   * changed.
   */
  reset(exercise: string, target: ResetTarget): readonly string[];
  canUndo(exercise: string): boolean;
  /** Counts the lines and tests of every exercise that has passed. */
  measureBuilt(): StatsByExercise;
  /** Saves the summary of what the learner built as Markdown and returns the file name. */
  saveBuilt(): string;
  /**
   * Returns the files of exercises that were added to the course since the learner's last session.
   */
  added(): readonly string[];
  /** Describes any problem with the workspace's saved data and how it was handled. */
  notice(): string | null;
  /** Returns the files that `course update` would add or change. */
  outdated(): readonly string[];
}

/** Identifies a step as it appears in a stub's TODO comments. */
export interface StepRef {
  readonly number: number;
  readonly title: string;
}

/** A position in a file. Both numbers are 1-based. */
export interface EditorPosition {
  readonly line: number;
  readonly column?: number;
}

/** Provides the time and timers. */
export interface ClockPort {
  /** Returns the time in milliseconds since the epoch. */
  now(): number;
  /** Calls `callback` once after `ms` milliseconds. Returns a function that cancels the timer. */
  after(ms: number, callback: () => void): () => void;
}

/** Writes diagnostics to a log file, never to the screen. */
export interface LogPort {
  readonly path: string;
  write(text: string): void;
  /** Returns a message to show instead of a logged error's own, if the front end has a better one. */
  explain?(error: Error): string | undefined;
}

/** What every front end needs from the rest of the course. */
export interface SharedPorts {
  readonly progress: ProgressPort;
  readonly grader: GraderPort;
  readonly simulator: SimulatorPort;
  readonly workspace: WorkspacePort;
  readonly clock: ClockPort;
  readonly log: LogPort;
}
