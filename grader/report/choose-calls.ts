import { callWidth } from '../verdict/short-form/form.ts';

/** Calls that are told of a failure, or how many were left out at this place. */
export type ToldCall = string | number;

/** Rows of all calls. A screen that has fewer leaves out more. */
const room = 10;

/** So much is left for the others, however long the last call is. */
const leastForOthers = 4;

/** How much of the room calls by the learner's code may take from the test's earlier ones. */
const shareInside = 0.6;

/**
 * Of what a test did, the call that the failure is about: the last one of the test. Calls by the learner's code in its course
 * follow, and the test's earlier ones go before it, as far as there is room. Answers are the first that has to give way.
 */
export function chooseCalls(did: readonly string[]): ToldCall[] {
  if (did.length === 0) return [];
  const last = Math.max(0, did.findLastIndex(isOfTest));
  const places = did.map((_, i) => i).reverse();
  const [inside, before] = [places.filter((i) => i > last), places.filter((i) => i < last)];
  const choice = new Choice(did, last);
  choice.add(inside, shareInside);
  choice.add(before.filter((i) => isOfTest(did[i]!)));
  choice.add(inside);
  choice.add(before);
  const chosen = choice.withAnswers();
  return joinGaps(did.map((call, i) => chosen.get(i) ?? countCalls(call)));
}

/** Calls that have been given room. */
class Choice {
  private readonly chosen = new Map<number, string>();
  private left: number;

  constructor(
    private readonly did: readonly string[],
    last: number,
  ) {
    this.chosen.set(last, did[last]!);
    this.left = Math.max(leastForOthers, room - countRows(did[last]!));
  }

  /** Adds calls without their answers until this share of the room is used up. */
  add(places: readonly number[], share = 1): void {
    const kept = this.left * (1 - share);
    for (const i of places.filter((place) => !this.chosen.has(place))) {
      const call = withoutAnswer(this.did[i]!);
      if (this.left - countRows(call) < kept) return;
      this.chosen.set(i, call);
      this.left -= countRows(call);
    }
  }

  /** All that were added, with the answers for which there is still room: first those to the test. */
  withAnswers(): ReadonlyMap<number, string> {
    const places = [...this.chosen.keys()];
    const ofTest = places.filter((i) => isOfTest(this.did[i]!));
    for (const i of new Set([...ofTest, ...places])) {
      const more = countRows(this.did[i]!) - countRows(this.chosen.get(i)!);
      if (more > this.left) continue;
      this.chosen.set(i, this.did[i]!);
      this.left -= more;
    }
    return this.chosen;
  }
}

function countRows(call: string): number {
  return call.split('\n').reduce((sum, line) => sum + Math.ceil(line.length / callWidth), 0);
}

/** A long answer stands at the end of a call of one line, or in the last lines of a longer one. */
function withoutAnswer(call: string): string {
  if (!call.includes('\n')) return call.replace(/\) -> (?!threw ).*$/, ') -> ...');
  if (/^.*\) -> \[\n/.test(call)) return call.replace(/\[\n.*/s, '...');
  const [asked = '', answer] = call.split(/\n +-> (?!threw )/);
  return answer === undefined ? call : asked.replace(/\)$/m, ') -> ...');
}

/** What happened in the course of a call is indented; a line of dots counts calls that were left out before. */
function isOfTest(call: string): boolean {
  return /^[^\s.]/.test(call);
}

const gap = /^\.\.\. (\d+) (?:more|earlier)/;
const repeated = / \((\d+) times\)$/m;

/** How many calls this stands for. */
export function countCalls(call: ToldCall): number {
  return typeof call === 'number'
    ? call
    : Number((gap.exec(call) ?? repeated.exec(call))?.[1] ?? 1);
}

/** One number for all calls that are left out at a place, also for those that were before. */
function joinGaps(told: readonly ToldCall[]): ToldCall[] {
  const joined: ToldCall[] = [];
  for (const call of told) {
    const before = joined.at(-1);
    const isGap = typeof call === 'number' || gap.test(call);
    const wasGap = typeof before === 'number' || (before !== undefined && gap.test(before));
    if (isGap && wasGap) joined[joined.length - 1] = countCalls(before) + countCalls(call);
    else joined.push(call);
  }
  return joined;
}
