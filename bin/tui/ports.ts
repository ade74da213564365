import type { ConformanceScore, Goal, GoalStatus, LiveCluster } from '../../cluster/index.ts';
import type { Lesson } from '../../content/index.ts';
import type { Outline } from '../../learner/index.ts';
import type {
  EditorPosition,
  ExerciseText,
  KitTypes,
  ScenePort,
  SearchDocument,
  SharedPorts,
} from '../../presenter/index.ts';

// Types that the screens share with the rest of the course.
export type {
  ActivityEntry,
  ClusterView,
  ComponentView,
  ConformanceScore,
  Goal,
  LiveCluster,
  MemberView,
  NodeView,
  ObjectView,
  SceneEvent,
} from '../../cluster/index.ts';
export type { Lesson, LessonBlock, Question } from '../../content/index.ts';
export type {
  Difference,
  ResultRecord,
  SimulationFrame as SimulationMoment,
  SimulationInput,
  SourceLocation,
  TestResult,
} from '../../grader/index.ts';
export type {
  ExerciseItem,
  LessonProgress,
  Outline,
  OutlineItem,
  Place,
  Position,
  Progress,
} from '../../learner/index.ts';

/** Provides validated lessons and exercises. Throws if one doesn't exist. */
export interface ContentPort {
  outline(): Outline;
  goals(): readonly Goal[];
  /** Returns a promise only while the lesson parser is still loading. */
  lesson(id: string): Lesson | Promise<Lesson>;
  exercise(id: string): ExerciseText;
  /** Returns a term's glossary definition. */
  definition(term: string): string | undefined;
  /** Returns all searchable documents in course order, with the glossary first. */
  texts(): readonly SearchDocument[];
  kitTypes(): KitTypes;
  /** Returns the kit names that an exercise's stub imports. */
  kitImports(exercise: string): readonly string[];
}

/** Switches the language of the content port. */
export interface LanguagePort {
  /** Switches to the next language and returns a message for the learner. */
  switchToNext(): Promise<string>;
}

/** Access to the learner's live cluster. */
export interface ClusterPort extends ScenePort {
  /**
   * Resolves to undefined if no cluster is running. Given a goal, connects to that goal's cluster.
   */
  connect(goal?: Goal): Promise<LiveCluster | undefined>;
  /**
   * Plays an exercise's scene on a simulated cluster, without blocking the UI or the grader.
   * Resolves to what goes wrong for lack of `nextStep`, if anything, or to null if it's aborted.
   */
  findSymptom(exercise: string, nextStep: number, signal: AbortSignal): Promise<string | null>;
  /** Starts a cluster in the background. Rejects with a message for the learner. */
  start(): Promise<void>;
  /** Returns the latest conformance test score, or undefined if the tests have never been run. */
  score(): ConformanceScore | undefined;
}

/** What the course has to say about the learner's files during a goal, as Markdown. */
export interface FileNotes {
  /** Where the reference solutions have run, or are running, instead of them. */
  readonly references: readonly string[];
  /** How to try the reference solutions. Only set while a stage keeps failing. */
  readonly offer: string | undefined;
}

/** What the goal's screen shows. */
export interface GoalView {
  /** `absent` means that it isn't set up, or that its cluster is stopped. */
  readonly status: 'absent' | 'playing' | 'reached';
  /** What's still missing, or the debrief once it's reached. */
  readonly detail: string | null;
  /** Only set for an attempt at a goal with several stages. */
  readonly stage?: GoalStatus | undefined;
  /** The debrief from when the goal was last reached. */
  readonly pastDebrief?: string | undefined;
  readonly notes?: FileNotes | undefined;
}

/**
 * What the learner can ask for. `replace` is a restart that may discard another goal's stages, and
 * `references` begins the stage again with the reference solutions.
 */
export type GoalRequest =
  'continue' | 'restart' | 'replace' | 'restart-stage' | 'references' | 'quit' | 'leave';

export interface GoalResponse {
  /** Whether a new attempt has begun. */
  readonly isNew?: boolean;
  /** Set if nothing was done, because it would discard these finished stages of another goal. */
  readonly losses?: string;
}

/** Sets up and checks goals. Every promise rejects with a message for the learner. */
export interface GoalPort {
  /** Resolves once the request is done. It starts the goal's cluster if necessary. */
  send(
    goal: Goal,
    request: GoalRequest,
    onProgress?: (text: string) => void,
  ): Promise<GoalResponse>;
  /** Looks the goal up, without starting its cluster or checking it. */
  find(goal: Goal): Promise<GoalView>;
  /** Checks the goal that `find` has just found. Rejects if its cluster has stopped. */
  check(goal: Goal): Promise<GoalView>;
  /** Starts the stage's trial or retries the next one's setup. Resolves to false if neither is due. */
  proceed(goal: Goal): Promise<boolean>;
  /**
   * Prints Markdown and runs the goal's shell, which takes over the terminal. It shows what the
   * goal's checks find meanwhile. Resolves when the shell exits.
   */
  runShell(goal: Goal, briefing: string): Promise<void>;
  /** Says what this computer lacks for any goal, such as kubectl, or for this one, if anything. */
  describeObstacle(goal?: Goal): string | null;
  /** Whether the course is running inside tmux. */
  readonly hasPanes: boolean;
}

/** An action on one of the cluster's machines, such as stopping a node. */
export type MachineAction = Parameters<LiveCluster['interfere']>[0];

/** Opens files in the learner's editor. */
export interface EditorPort {
  /**
   * The display name, such as `vim` or `VS Code`, or null if no editor was found. Only read once an
   * exercise is open.
   */
  readonly name: string | null;
  /** Whether the editor takes over the terminal while it runs. */
  readonly inTerminal: boolean;
  /**
   * Opens the file. Resolves when a terminal editor exits, or as soon as a GUI editor has been
   * asked to open it.
   */
  open(path: string, position: EditorPosition | null): Promise<void>;
  /**
   * Only present inside tmux. Switches to the pane that is already editing the file, or else opens
   * one if `create` is set. Resolves to whether the file is now open in a pane.
   */
  showPane?(path: string, position: EditorPosition | null, create: boolean): Promise<boolean>;
}

/** Runs a failing test under a debugger. */
export interface DebuggerPort {
  /** Takes over the terminal, and resolves once the user has read the verdict. */
  run(exercise: string, test: string): Promise<void>;
}

/**
 * Everything the UI needs from the rest of the course. The adapters are in `bin/commands/launch/`
 * and `presenter/ports/`, one file per port.
 */
export interface Ports extends SharedPorts {
  readonly content: ContentPort;
  readonly language: LanguagePort;
  readonly cluster: ClusterPort;
  readonly goals: GoalPort;
  readonly editor: EditorPort;
  readonly debugger: DebuggerPort;
  /** The id of an exercise to open instead of the last session's screens. */
  readonly firstExercise?: string | undefined;
  /** The lessons that today's recap may ask about. The first frame needs them. */
  readonly recapLessons?: readonly Lesson[] | undefined;
}
