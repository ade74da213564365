import type { CallPicture, ItemPicture, PartPicture } from '#simulation';
import type { Call, CallSummary, Mismatch, StandaloneStage } from './scene.ts';

/**
 * The result of calling a rig, the test instance that wraps a learner's class (see
 * cluster/kubernetes/live/rigs.ts). `refused` is the reason if the call failed, such as `Conflict`
 * or `Compacted`.
 */
export interface RigResult<T = unknown> {
  readonly value?: T;
  readonly refused?: string;
  /** Whether the learner's code handled the call without help from the reference solution. */
  readonly mine: boolean;
  readonly call: Call;
}

/** One segment of a scene. Returns the mismatch if it goes wrong. */
export type Act = (board: Board) => Promise<Mismatch | undefined>;

/** The expected and actual items of one row in the picture. */
export interface Comparison {
  /** Completes the sentence "The scene expected …". */
  readonly rule: string;
  readonly expected: readonly string[];
  readonly actual: readonly string[];
  readonly mine: boolean;
}

/**
 * The picture for a scene (a scripted demo) that calls the learner's file directly, without a
 * cluster. It has named rows of items and no nodes. An act typically runs the learner's code with
 * `call`, checks and draws the result with `compare`, and then displays it with `showCall`.
 */
export class Board {
  readonly stage: StandaloneStage;
  readonly #exercise: string;
  readonly #parts = new Map<string, PartPicture[]>();

  constructor(stage: StandaloneStage, exercise: string, parts: readonly PartPicture[]) {
    this.stage = stage;
    this.#exercise = exercise;
    for (const part of parts) this.set(part);
    stage.draw(() => ({ parts: [...this.#parts.values()].flat(), nodes: [], waiting: [] }));
  }

  /**
   * Plays the acts in order. Stops at the first mismatch, so that the last picture shows the
   * mistake.
   */
  async play(acts: readonly Act[]): Promise<Mismatch | undefined> {
    for (const act of acts) {
      const mismatch = await act(this);
      if (mismatch) return mismatch;
    }
    return undefined;
  }

  /** Calls a method of the rig without showing the call. */
  async call<T>(name: string, ...args: readonly unknown[]): Promise<RigResult<T>> {
    const call = await this.stage.call(this.#exercise, name, ...args);
    return { ...(call.result as object), mine: !call.stoodIn?.length, call };
  }

  /** Shows a call along with the current picture. */
  async showCall(
    { call, mine }: RigResult,
    summary: CallSummary & { arrow: CallPicture },
  ): Promise<void> {
    const withOwner = { ...summary, arrow: { ...summary.arrow, mine } };
    await this.stage.show(call.name, (candidate) => (candidate === call ? withOwner : undefined));
  }

  /** Adds or replaces a row. A replaced row keeps its position. */
  set(part: PartPicture): void {
    this.#parts.set(part.name, [part]);
  }

  remove(...names: readonly string[]): void {
    for (const name of names) this.#parts.delete(name);
  }

  /**
   * Fills a row with the actual items and marks the differences. If an item is wrong or out of
   * order, adds a row with the expected ones.
   */
  compare(name: string, { rule, expected, actual, mine }: Comparison): Mismatch | undefined {
    const isDuplicate = (text: string, index: number) => actual.indexOf(text) < index;
    const wrong = actual.find(
      (text, index) => !expected.includes(text) || isDuplicate(text, index),
    );
    const missing = expected.filter((text) => !actual.includes(text));
    const items = actual.map((text, index): ItemPicture => {
      if (isDuplicate(text, index)) return { text: `${text} again`, state: 'wrong', mine };
      return expected.includes(text) ? { text, mine } : { text, state: 'wrong', mine };
    });
    if (!wrong)
      for (const text of missing)
        items.splice(expected.indexOf(text), 0, { text, state: 'missing' });
    this.set({ name, items, ...(items.length === 0 && { note: 'nothing' }) });
    if (actual.join() === expected.join()) return undefined;
    if (!wrong && missing[0]) return { expected: rule, actual: `"${missing[0]}" is missing` };
    const expectedItems = (expected.length > 0 ? expected : ['nothing']).map((text) => ({ text }));
    this.#parts.get(name)!.push({ name: '  should be', items: expectedItems });
    if (!wrong) return { expected: rule, actual: 'the order is different' };
    if (expected.includes(wrong)) return { expected: rule, actual: `"${wrong}" appeared twice` };
    return {
      expected: rule,
      actual: `the result is "${wrong}"${missing[0] ? ` instead of "${missing[0]}"` : ''}`,
    };
  }
}

/**
 * Formats each item of an array that the learner's code returned, or the error if the call failed.
 */
export function formatEach<T>(
  { value, refused }: RigResult<readonly T[]>,
  format: (each: T) => string | string[],
): string[] {
  if (refused) return [`error ${refused}`];
  return Array.isArray(value) ? value.flatMap(format) : ['not an array'];
}
