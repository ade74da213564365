import type { Clock } from 'course/kit';
import { attachCalls, attachTrace } from '#suite';

const maxLines = 14;

class BrokenRule extends Error {
  override readonly name = 'AssertionError';
}

interface Entry {
  readonly time: number;
  /** The call, such as `a.tick()`, or undefined for something that the test did. */
  readonly caller: string | undefined;
  text: string;
}

/** Records a test's events up to the first broken rule, and shows them if the test fails. */
export class Timeline {
  readonly #clock: Clock;
  readonly #startTime: number;
  readonly #entries: Entry[] = [];
  #failure: string | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#startTime = clock.now();
    attachTrace(() => this.#entries.map((entry) => formatRun([entry])));
    attachCalls(() => {
      const lines = groupRepeats(this.#entries).map(formatRun);
      return lines.length > maxLines
        ? ['(earlier events omitted)', ...lines.slice(-maxLines)]
        : lines;
    });
  }

  /** Milliseconds since the test began. */
  get elapsed(): number {
    return this.#clock.now() - this.#startTime;
  }

  add(text: string, caller?: string): void {
    if (this.#failure) return;
    const last = this.#entries.at(-1);
    const isSameCall = caller && last?.caller === caller && last.time === this.elapsed;
    if (!isSameCall) this.#entries.push({ time: this.elapsed, caller, text });
    else if (!last.text.endsWith(text)) last.text += `, ${text}`;
  }

  /** Fails the test if there's a message. Keeps throwing it, in case the elector catches it. */
  check(failure?: string): void {
    this.#failure ??= failure;
    if (this.#failure) throw new BrokenRule(this.#failure);
  }
}

export function formatSeconds(ms: number): string {
  return `${ms / 1000} s`;
}

/** Groups each caller's identical entries, until the test itself does something. */
function groupRepeats(entries: readonly Entry[]): Entry[][] {
  const runs: Entry[][] = [];
  for (const entry of entries) {
    const run = runs.findLast(([first]) => !first!.caller || first!.caller === entry.caller);
    if (entry.caller && run?.[0]?.text === entry.text && entry !== entries.at(-1)) run.push(entry);
    else runs.push([entry]);
  }
  return runs;
}

function formatRun(run: readonly Entry[]): string {
  const { time, caller, text } = run[0]!;
  const when = `${run.length > 1 ? `${time / 1000}-` : ''}${formatSeconds(run.at(-1)!.time)}`;
  return `${when.padEnd(8)} ${caller ? `${caller} ` : ''}${text}${run.length > 1 ? ` (${run.length} times)` : ''}`;
}
