import type { ClusterPicture } from '#simulation';
import type {
  Happening as ClusterHappening,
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
import type { Lesson, LessonBlock, Question, Wording } from '../../content/index.ts';
import type { Guide } from '../../exercises/index.ts';
import type {
  Difference,
  SourceLocation as FilePlace,
  ResultRecord,
  SimulationInput,
  SimulationFrame as SimulationMoment,
  TestResult,
} from '../../grader/index.ts';
import type {
  ExerciseItem,
  LessonProgress,
  Outline,
  OutlineItem,
  Place,
  Position,
  Progress,
} from '../../learner/index.ts';
import type { Figures } from '../built/built.ts';
import type { KitTypes } from '../kit-types/kit-type.ts';

/** The words that the screens share with the rest of the course. */
export type {
  ClusterHappening,
  ClusterView,
  ComponentView,
  ConformanceScore,
  Difference,
  ExerciseItem,
  FilePlace,
  Goal,
  Lesson,
  LessonBlock,
  LessonProgress,
  LiveCluster,
  MemberView,
  NodeView,
  ObjectView,
  Outline,
  OutlineItem,
  Place,
  Position,
  Progress,
  Question,
  ResultRecord,
  SceneEvent,
  SimulationInput,
  SimulationMoment,
  TestResult,
};

/** What a learner may read of an exercise. */
export interface ExerciseText {
  /** Markdown. */
  readonly brief: string;
  /** Rungs by group, in the suite's order. */
  readonly hints: readonly { readonly group: string; readonly rungs: readonly string[] }[];
  readonly guide?: Guide | undefined;
  /** Each of the three that is a translation has its wording here. */
  readonly wordings?: Readonly<Record<'brief' | 'hints' | 'guide', Wording | undefined>>;
  /** The English brief, where another language is asked for. */
  readonly originalBrief?: string;
}

/** Which lesson or exercise. */
export type ItemName = Pick<OutlineItem, 'kind' | 'id'>;

/** A text that the search over everything looks through: a lesson, an exercise's brief, a term's definition. */
export interface SearchText {
  readonly kind: 'lesson' | 'exercise' | 'term';
  readonly id: string;
  readonly title: string;
  /** The words under which lessons mark a term; by default its title. */
  readonly names?: readonly string[];
  /** Markdown. */
  readonly text: string;
}

/** Lessons and exercises, already checked. A missing one throws. */
export interface ContentPort {
  outline(): Outline;
  goals(): readonly Goal[];
  /** A promise only as long as what reads lessons is being loaded. */
  lesson(id: string): Lesson | Promise<Lesson>;
  exercise(id: string): ExerciseText;
  /** What the glossary says about a term. */
  definition(term: string): string | undefined;
  /** All that can be searched, in the course's order, the glossary first. */
  texts(): readonly SearchText[];
  kitTypes(): KitTypes;
  /** The names of the kit that an exercise's stub imports. */
  kitImports(exercise: string): readonly string[];
}

/** Changes the language in which the content port reads. */
export interface LanguagePort {
  /** To the next language. Gives what is to be said to the learner. */
  turn(): Promise<string>;
}

/** Keeps progress. Each call is on disk when it returns, or throws. */
export interface ProgressPort {
  read(): Progress;
  /** Tells of changes that come from outside the screens, until the function that it gives is called. */
  watch?(changed: () => void): () => void;
  keepPlace(place: Place): void;
  keepShowsAll(all: boolean): void;
  keepSeenEnd(end: string): void;
  keepPosition(lesson: string, position: Position): void;
  keepRead(lesson: string): void;
  keepAnswer(lesson: string, question: string, choice: number): void;
  /** How far an exercise's brief is read. */
  keepBrief(exercise: string, position: Position): void;
  keepHint(exercise: string, group: string, rungs: number): void;
  keepSolutionSeen(exercise: string): void;
  /** How many hints of a goal were shown. */
  keepGoalHint(goal: string, hints: number): void;
  keepGoalReached(goal: string): void;
  /** `asked`: did the learner ask for the grading? An exercise that is only opened is graded, too. */
  keepVerdict(record: ResultRecord, asked: boolean): void;
  /** The exercise's last verdict, when it was kept. */
  lastVerdict(exercise: string): ResultRecord | null;
}

/** Told when a test has failed or run out of time, while the grading goes on. The record is for showing only. */
export type OnEarly = (early: ResultRecord) => void;

/** What happens while an exercise is watched. */
export interface WatchListener {
  started(): void;
  early: OnEarly;
  /** The verdict; a second time when type errors complete it. A quiet one does not come to the front. */
  graded(record: ResultRecord, isQuiet?: boolean): void;
  failed(error: Error): void;
}

/** Grades the learner's file. */
export interface GraderPort {
  /** Rejects with an error named GradingCancelled when the signal says so. */
  gradeNow(exercise: string, signal: AbortSignal, onEarly?: OnEarly): Promise<ResultRecord>;
  /** Grades at once and after each save, until the answer is called. */
  watch(exercise: string, listener: WatchListener): () => void;
  /** Replays a failing test, by its id; null when it does not fail any more. */
  trace(exercise: string, test: string): Promise<TestTrace | null>;
}

/** A failing test replayed. */
export interface TestTrace {
  readonly test: TestResult;
  /** What happened, a sentence or call each. */
  readonly steps: readonly string[];
}

/** A simulation that is ready to be played; one run at a time. */
export interface SimulationPlayer {
  readonly title: string;
  readonly about: string;
  /** Begins a run and gives it the inputs; gives every moment, the beginning first. */
  begin(seed: number, inputs: readonly SimulationInput[]): Promise<readonly SimulationMoment[]>;
  give(inputs: readonly SimulationInput[]): Promise<readonly SimulationMoment[]>;
  close(): Promise<void>;
}

/** Plays simulations. */
export interface SimulatorPort {
  /** Ids of the exercises whose parts a simulation is played with, its own first. */
  parts(simulation: string): readonly string[];
  /** `own`: the exercises that are played with the learner's file. Rejects with what is to be said to the learner. */
  open(simulation: string, own: readonly string[]): Promise<SimulationPlayer>;
}

/** The learner's running cluster. */
export interface ClusterPort {
  /** Undefined when none runs. With a goal, it is the cluster on which the goal is played. */
  connect(goal?: Goal): Promise<LiveCluster | undefined>;
  /** Starts one in the background. Rejects with what is to be said to the learner. */
  start(): Promise<void>;
  /** Plays a scene, and starts the cluster if it must. The last event is its end, unless the signal stops it. */
  playScene(scene: string, signal: AbortSignal): AsyncIterable<SceneEvent>;
  /** How many official tests it did right last; undefined when nobody has checked. */
  score(): ConformanceScore | undefined;
}

/** Gives what is still missing of a goal; undefined when it is reached. Rejects when its cluster has stopped. */
export type GoalLook = () => Promise<string | undefined>;

/** Plays goals. Each promise rejects with what is to be said to the learner. */
export interface GoalPort {
  /** Sets the goal up from the start, and starts its cluster if it must. */
  setUp(goal: Goal): Promise<void>;
  /** Undefined when the goal is not set up. */
  open(goal: Goal): Promise<GoalLook | undefined>;
  /** Removes all that the goal has made. */
  leave(goal: Goal): Promise<void>;
  /** What opens a shell for the goal that is set up, in a second terminal. */
  shellCommand(): string;
  /** Shows the task and runs this shell. It needs the terminal for itself; resolves when it is left. */
  runShell(goal: Goal): Promise<void>;
  /** Does the course run inside tmux? */
  readonly hasPanes: boolean;
  /** Opens the shell in a new pane. */
  openPane(): Promise<void>;
}

/** What somebody does to the cluster's machines. */
export type Interference = Parameters<LiveCluster['interfere']>[0];

/** One line of a comparison. */
export interface DiffLine {
  readonly kind: 'same' | 'added' | 'removed' | 'place';
  readonly text: string;
}

/** The learner's folder. */
export interface WorkspacePort {
  /** Absolute path: of the workspace, or of where it would be made. */
  readonly path: string;
  /** What keeps it, where it is no folder that the learner can see or choose: `this browser`. */
  readonly keptIn?: string;
  /** The command that takes a second terminal there. */
  cd(): string;
  exists(): boolean;
  create(): void;
  /** The exercise's file, absolute. */
  fileOf(exercise: string): string;
  /** A file of the workspace, absolute; `file` is relative, with `/`. */
  pathOf(file: string): string;
  /** The line of the step's TODO in the exercise's file, else of the definition of `name`; null when it has neither. */
  lineToEdit(exercise: string, name: string | null, step: StepName | null): number | null;
  /** Is the exercise's file still the stub, letter for letter? */
  isUntouched(exercise: string): boolean;
  /** The learner's file against the stub, or against the reference. */
  diff(exercise: string, against: 'stub' | 'reference'): readonly DiffLine[];
  /** The reference's text. Asked for only after a pass. */
  solution(exercise: string): string;
  /** Puts the stub back, after saving the learner's file. */
  reset(exercise: string): void;
  /** Brings back what the last reset of this exercise saved; false when there is nothing. */
  undo(exercise: string): boolean;
  canUndo(exercise: string): boolean;
  /** Lines and tests of each file that has passed. */
  measureBuilt(): Figures;
  /** Saves the page of what was built as Markdown, and gives the name of the file. */
  saveBuilt(): string;
  /** Files of exercises that are new in the course since the learner's last sitting. */
  added(): readonly string[];
  /** Trouble with what the workspace keeps, and what was done about it. */
  notice(): string | null;
  /** Exercises whose stub has changed in the course since it was given. */
  outdated(): readonly string[];
}

/** A step as the TODOs of a stub name it. */
export interface StepName {
  readonly number: number;
  readonly title: string;
}

/** A place in a file; both count from 1. */
export interface PlaceInFile {
  readonly line: number;
  readonly column?: number;
}

/** How the editor is opened. */
export interface EditorPort {
  /** Name as a person knows it: `vim`, `VS Code`; null when none was found. Asked for only once an exercise is open. */
  readonly name: string | null;
  /** Does it need the terminal for itself while it runs? */
  readonly inTerminal: boolean;
  /** It is always beside the screens, and there is no other. */
  readonly isBeside?: boolean;
  /** Opens the file; resolves when a terminal editor was left, or a window was told to open it. */
  open(path: string, place: PlaceInFile | null): Promise<void>;
}

/** The cluster that the screen in front shows. `coming`: it is still being computed. */
export type ShownCluster = ClusterPicture | 'coming' | undefined;

/** Draws a cluster beside the screens. */
export interface PicturePort {
  /** Can it be seen together with the screens, as the window is now? */
  isBeside(): boolean;
  /** Called after each change of the screens, also with the same picture. */
  show(cluster: ShownCluster): void;
}

/** How a failing test is run for a debugger. */
export interface DebuggerPort {
  /** It needs the terminal for itself; resolves when somebody has read the verdict. */
  run(exercise: string, test: string): Promise<void>;
}

/** Time, for the few things that wait. */
export interface ClockPort {
  /** Runs `act` once after `ms`; the answer cancels it. */
  after(ms: number, act: () => void): () => void;
}

/** Where notes for us go, never the screen. */
export interface LogPort {
  readonly path: string;
  write(text: string): void;
}

/** All that the screens need from the rest of the course. `bin/commands/launch/` has the adapter, a file for each port. */
export interface Ports {
  readonly content: ContentPort;
  readonly language?: LanguagePort;
  readonly progress: ProgressPort;
  readonly grader: GraderPort;
  readonly simulator: SimulatorPort;
  readonly cluster: ClusterPort;
  readonly goals: GoalPort;
  readonly workspace: WorkspacePort;
  readonly editor: EditorPort;
  readonly picture?: PicturePort;
  readonly debugger: DebuggerPort;
  readonly clock: ClockPort;
  readonly log: LogPort;
  /** Where there is no shell, and so no command, cluster or debugger: what a key that needs one answers. */
  readonly noShell?: string;
}
