import type { CallPicture, ItemPicture, PartPicture } from '#simulation';
import type { Call, CallWords, LoneStage, Mismatch } from './scene.ts';

/** What a member of a rig has given, or the reason of its refusal: `Conflict`, `Compacted`. */
export interface Answer<T = unknown> {
  readonly value?: T;
  readonly refused?: string;
  /** No reference has helped. */
  readonly mine: boolean;
  readonly call: Call;
}

/** One act. Gives what went wrong in it. */
export type Act = (board: Board) => Promise<Mismatch | undefined>;

/** What a part of the picture should hold, and what it does. */
export interface Comparison {
  /** Ends the sentence "The scene wanted …". */
  readonly rule: string;
  readonly wanted: readonly string[];
  readonly came: readonly string[];
  readonly mine: boolean;
}

/** The picture of a file that the scene calls itself: parts that hold items, and no nodes. */
export class Board {
  readonly stage: LoneStage;
  readonly #exercise: string;
  readonly #parts = new Map<string, PartPicture[]>();

  constructor(stage: LoneStage, exercise: string, parts: readonly PartPicture[]) {
    this.stage = stage;
    this.#exercise = exercise;
    for (const part of parts) this.set(part);
    stage.draw(() => ({ parts: [...this.#parts.values()].flat(), nodes: [], waiting: [] }));
  }

  /** Ends with the first act that goes wrong, so that the last picture shows the mistake. */
  async play(acts: readonly Act[]): Promise<Mismatch | undefined> {
    for (const act of acts) {
      const mismatch = await act(this);
      if (mismatch) return mismatch;
    }
    return undefined;
  }

  /** Calls a member of the rig, and tells nothing. */
  async ask<T>(name: string, ...args: readonly unknown[]): Promise<Answer<T>> {
    const call = await this.stage.call(this.#exercise, name, ...args);
    return { ...(call.result as object), mine: !call.stoodIn?.length, call };
  }

  /** Tells a call, with the picture as it is now. */
  async tell({ call, mine }: Answer, words: CallWords & { travels: CallPicture }): Promise<void> {
    const told = { ...words, travels: { ...words.travels, mine } };
    await this.stage.show(call.name, (heard) => (heard === call ? told : undefined));
  }

  /** A part keeps its place. */
  set(part: PartPicture): void {
    this.#parts.set(part.name, [part]);
  }

  remove(...names: readonly string[]): void {
    for (const name of names) this.#parts.delete(name);
  }

  /** Fills a part with what came, and marks what differs. Below something wrong, a row has what was wanted. */
  compare(name: string, { rule, wanted, came, mine }: Comparison): Mismatch | undefined {
    const isTwice = (text: string, at: number) => came.indexOf(text) < at;
    const wrong = came.find((text, at) => !wanted.includes(text) || isTwice(text, at));
    const missing = wanted.filter((text) => !came.includes(text));
    const items = came.map((text, at): ItemPicture => {
      if (isTwice(text, at)) return { text: `${text} again`, state: 'wrong', mine };
      return wanted.includes(text) ? { text, mine } : { text, state: 'wrong', mine };
    });
    if (!wrong)
      for (const text of missing) items.splice(wanted.indexOf(text), 0, { text, state: 'missing' });
    this.set({ name, items, ...(items.length === 0 && { note: 'nothing' }) });
    if (came.join() === wanted.join()) return undefined;
    if (!wrong && missing[0]) return { wanted: rule, came: `"${missing[0]}" is missing` };
    const right = (wanted.length > 0 ? wanted : ['nothing']).map((text) => ({ text }));
    this.#parts.get(name)!.push({ name: '  should be', items: right });
    if (!wrong) return { wanted: rule, came: 'the order is different' };
    if (wanted.includes(wrong)) return { wanted: rule, came: `"${wrong}" appeared twice` };
    return {
      wanted: rule,
      came: `the result is "${wrong}"${missing[0] ? ` instead of "${missing[0]}"` : ''}`,
    };
  }
}

/** The words for each thing in a list that a learner's file gave, or for its refusal. */
export function tellEach<T>(
  { value, refused }: Answer<readonly T[]>,
  tell: (each: T) => string | string[],
): string[] {
  if (refused) return [`error ${refused}`];
  return Array.isArray(value) ? value.flatMap(tell) : ['not an array'];
}
