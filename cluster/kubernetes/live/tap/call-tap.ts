import * as kit from 'course/kit';
import type { Write } from '#kubernetes-logic';
import type { Call } from '#scene';
import type { ClusterParts } from '../../parts.ts';
import type { CallCount, GoalTapCommand, TapFilter } from '../exchange.ts';
import { CallRecording } from './call-recording.ts';
import { type Observer, watchCalls } from './watch-calls.ts';

/** A scene that hasn't polled for this long is assumed to have been killed. */
const sceneTimeoutMs = 20_000;
/** A learner may solve a goal while nothing checks it, but recording slows the cluster down. */
const goalTimeoutMs = 60 * 60_000;
/** How long after a change the components are still expected to be reacting to it. */
const settleMs = 1000;

export interface CallTapOptions {
  readonly clock: kit.Clock;
  /** Returns the apiserver's writes so far in this exchange. */
  readonly written: () => readonly Write[];
}

/**
 * Wraps the learner's exercise modules (parts) in a running cluster to count the calls to them.
 * While a scene (a visualization of what their code does) or a checkpoint's goal is listening, also
 * records the arguments and results.
 */
export class CallTap {
  readonly #options: CallTapOptions;
  /** Call counts, by exercise. */
  readonly #counts = new Map<string, number>();
  #lastActiveAt = Number.NEGATIVE_INFINITY;
  readonly #scene = new CallRecording({ keepsRepeats: true });
  /** A goal's recordings, by exercise, so that a busy file can't push out another's calls. */
  readonly #goal = new Map<string, CallRecording>();

  constructor(options: CallTapOptions) {
    this.#options = options;
  }

  /**
   * Returns the parts with the learner's files instrumented. Reference solutions are never
   * instrumented.
   */
  attach(parts: ClusterParts, learnerExercises: readonly string[]): ClusterParts {
    const tapped = Object.entries(parts).map(([exercise, part]) => [
      exercise,
      learnerExercises.includes(exercise) ? this.#tapPart(exercise, part) : part,
    ]);
    return Object.fromEntries(tapped);
  }

  /**
   * Sets which calls to record, or stops recording with null. Returns the calls recorded since the
   * last time, each as the JSON of a Call.
   */
  listen(filter: TapFilter | null): string[] {
    const calls = this.#scene.list();
    this.#scene.clear();
    if (filter) this.#scene.start(filter, this.#options.clock.now() + sceneTimeoutMs);
    return calls;
  }

  /** Controls the goal's recordings, which are separate because a scene can play during a goal. */
  listenForGoal(command: GoalTapCommand): string[] {
    const recordings = [...this.#goal.values()];
    if (command === 'stop') {
      for (const recording of recordings) recording.stop();
    }
    if (command === 'stop' || command === 'read')
      return recordings.flatMap((recording) => recording.list());
    if (command === 'clear') {
      this.#goal.clear();
    } else {
      for (const exercise of Object.keys(command.calls)) this.#recordForGoal(exercise, command);
    }
    return [];
  }

  #recordForGoal(exercise: string, filter: TapFilter): void {
    const recording = this.#goal.get(exercise) ?? new CallRecording({ keepsRepeats: false });
    this.#goal.set(exercise, recording);
    recording.start(filter, this.#options.clock.now() + goalTimeoutMs);
  }

  /** Returns and resets the call counts. Calls made while the cluster is idle are discarded. */
  takeCallCounts(isActive: boolean): CallCount[] {
    const at = this.#options.clock.now();
    if (this.#scene.hasExpired(at)) this.listen(null);
    for (const recording of this.#goal.values()) {
      if (recording.hasExpired(at)) recording.stop();
    }
    if (isActive) this.#lastActiveAt = at;
    const callCounts = [...this.#counts].map(([exercise, calls]) => ({ at, exercise, calls }));
    this.#counts.clear();
    return at - this.#lastActiveAt <= settleMs ? callCounts : [];
  }

  /**
   * Instruments a file's exports, except re-exports from the kit, which aren't the learner's code.
   */
  #tapPart(exercise: string, part: object): object {
    const { stoodIn } = part as { stoodIn?: Set<string> };
    const observerOf =
      (name: string): Observer =>
      (args, run) => {
        this.#counts.set(exercise, (this.#counts.get(exercise) ?? 0) + 1);
        return this.#scene.selects(exercise, name) ||
          this.#goal.get(exercise)?.selects(exercise, name)
          ? this.#record({ exercise, name, args }, run, stoodIn)
          : run();
      };
    const followsResult = (name: string) =>
      this.#scene.selectsMethodsOf(exercise, name) ||
      this.#goal.get(exercise)?.selectsMethodsOf(exercise, name) === true;
    const learnerExports = Object.entries(part).filter(([name]) => !(name in kit));
    return {
      ...part,
      ...watchCalls(Object.fromEntries(learnerExports), { observerOf, followsResult }),
    };
  }

  /**
   * Runs a call and records it. Only a goal gets the calls that throw. The arguments are serialized
   * first, because the call may mutate them. `stoodIn` collects the names of the scene's replacement
   * functions that ran.
   */
  #record(
    call: Pick<Call, 'exercise' | 'name' | 'args'>,
    run: () => unknown,
    stoodIn?: Set<string>,
  ): unknown {
    stoodIn?.clear();
    const callJson = tryJson(call);
    const writesBefore = this.#options.written().length;
    const goal = this.#goal.get(call.exercise);
    const addTo = (recordings: readonly (CallRecording | undefined)[], outcome: object): void => {
      const outcomeJson = tryJson(outcome);
      if (!callJson || !outcomeJson) return;
      const text = `${callJson.slice(0, -1)},${outcomeJson.slice(1)}`;
      for (const recording of recordings) {
        if (recording?.selects(call.exercise, call.name)) recording.add(text);
      }
    };
    try {
      const result = run();
      const writes = this.#options.written().slice(writesBefore);
      const wrote = writes.map(({ verb, resource, key }) => ({ verb, resource, key }));
      addTo([this.#scene, goal], { result, wrote, stoodIn: stoodIn && [...stoodIn] });
      return result;
    } catch (error) {
      addTo([goal], { thrown: { status: (error as kit.ApiError | undefined)?.status } });
      throw error;
    }
  }
}

/**
 * Returns undefined for values that can't be serialized, because recording must not break the
 * learner's code.
 */
function tryJson(value: object): string | undefined {
  try {
    return JSON.stringify(value);
  } catch {
    return undefined;
  }
}
