import type { CallPicture, ItemPicture, PartPicture } from '#simulation';
import { t } from '../../text/messages.ts';
import { inEnglish, type Phrase, translatePhrase } from './phrase.ts';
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

/** A behavior that an exercise step requires. */
export interface Rule {
  readonly step: number;
  /** Completes the sentence "The scene expected …". */
  readonly text: string;
}

/** The expected and actual items of one row in the picture. */
export interface Comparison {
  readonly rule: Rule;
  readonly expected: readonly Phrase[];
  readonly actual: readonly Phrase[];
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
  compare(name: string, comparison: Comparison): Mismatch | undefined {
    const { rule, expected } = comparison;
    const { items, problem } = diffItems(comparison);
    const nothing = t('scene::nothing');
    this.set({ name, items, ...(items.length === 0 && { note: nothing }) });
    if (problem === undefined) return undefined;
    if (!items.some(({ state }) => state === 'missing')) {
      const texts = expected.length > 0 ? expected.map(translatePhrase) : [nothing];
      this.#parts
        .get(name)!
        .push({ name: `  ${t('scene::should be')}`, items: texts.map((text) => ({ text })) });
    }
    const { text, step } = rule;
    return {
      expected: text,
      actual: problem,
      advice: t('See step {step}.', { step }),
      steps: [step],
    };
  }
}

/** Marks the wrong items, or else the missing ones, and describes the first difference. */
function diffItems({ expected, actual, mine }: Comparison): {
  items: ItemPicture[];
  problem?: string;
} {
  const expectedIds = expected.map(inEnglish);
  const actualIds = actual.map(inEnglish);
  const items = actualIds.map((id, index): ItemPicture => {
    const text = translatePhrase(actual[index]!);
    if (actualIds.indexOf(id) < index)
      return { text: t('{item} again', { item: text }), state: 'wrong', mine };
    return expectedIds.includes(id) ? { text, mine } : { text, state: 'wrong', mine };
  });
  if (actualIds.join() === expectedIds.join()) return { items };
  const wrong = actual.find((_, index) => items[index]!.state === 'wrong');
  const missing = expected.filter((each) => !actualIds.includes(inEnglish(each)));
  if (wrong && expectedIds.includes(inEnglish(wrong)))
    return { items, problem: t('"{item}" appeared twice', { item: translatePhrase(wrong) }) };
  if (!wrong) {
    for (const each of missing)
      items.splice(expected.indexOf(each), 0, { text: translatePhrase(each), state: 'missing' });
  }
  return { items, problem: describeDifference(wrong, missing[0]) };
}

function describeDifference(wrong: Phrase = '', missing: Phrase = ''): string {
  const values = { wrong: translatePhrase(wrong), missing: translatePhrase(missing) };
  if (wrong && missing) return t('the result is "{wrong}" instead of "{missing}"', values);
  if (wrong) return t('the result is "{wrong}"', values);
  return missing ? t('"{missing}" is missing', values) : t('the order is different');
}

/**
 * Formats each item of an array that the learner's code returned, or the error if the call failed.
 */
export function formatEach<T>(
  { value, refused }: RigResult<readonly T[]>,
  format: (each: T) => Phrase | Phrase[],
): Phrase[] {
  if (refused) return [() => t('scene::error {reason}', { reason: refused })];
  return Array.isArray(value) ? value.flatMap(format) : [() => t('not an array')];
}
