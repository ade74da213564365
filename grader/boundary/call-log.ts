import { expandLastBatch, expandSteps } from './expand-batches.ts';
import type { FailureFocus, LoggedCall } from './logged-call.ts';
import { omitCorrectCalls, omitEarlierCallbacks, omitMiddleCalls } from './omit-calls.ts';
import { ignoreSharedObjects } from './shared-objects.ts';
import type { Wire } from './wire.ts';

/** Options for formatting one logged call. */
export interface CallFormatOptions {
  /** Field names and values that the failure is about, which must survive truncation. */
  readonly highlights: ReadonlySet<string>;
  /** True for the test's last call, whose result is always shown. */
  readonly isLast: boolean;
  /**
   * Objects that earlier calls have printed, by name, so that later calls can refer to them. Set
   * for failure output, but not for traces.
   */
  readonly seenObjects?: Map<string, unknown>;
}

type CallFormatter = (call: LoggedCall, maxChars: number, options: CallFormatOptions) => string;

/**
 * Records a test's calls into the learner's code, to show them if the test fails. Keeps the first
 * and last few calls, or several hundred for a trace. An entry's `by` is `test` for such a call,
 * `learner` for a callback into the suite, and `answer` for a callback's result. A batch of calls
 * is stored as one entry and only expanded when the log is read.
 */
export class CallLog {
  private calls: LoggedCall[] = [];
  private tailLimit = tailCalls;

  /** `print` receives a budget in characters for all the values of a call. */
  constructor(private readonly print: CallFormatter) {}

  /** Clears the log for the next test. */
  clear(): void {
    this.calls = [];
  }

  /** Takes a snapshot of the log and returns a function that restores it. */
  snapshot(): () => void {
    const calls = [...this.calls];
    return () => {
      this.calls = [...calls];
    };
  }

  /** Raises the limit so that the log can hold a whole test. */
  enableTrace(): void {
    this.tailLimit = maxTraceCalls - headCalls;
  }

  add(call: LoggedCall): void {
    this.calls.push(call);
    if (this.calls.length > 4 * this.tailLimit)
      this.calls = omitMiddleCalls(this.calls, headCalls, this.tailLimit);
  }

  /**
   * Returns the label of the last suite callback that threw this error when the learner's code
   * called it, or undefined if there is none.
   */
  findThrower({ name, message }: Error): string | undefined {
    const threwError = ({ by, outcome }: LoggedCall) => {
      if (by !== 'learner' && by !== 'answer') return false;
      const result = outcome?.();
      const thrown =
        result && 'threw' in result ? (ignoreSharedObjects(result.threw) as Wire[]) : [];
      return thrown[errorNameIndex] === name && thrown[errorNameIndex + 1] === message;
    };
    return this.calls.findLast(threwError)?.label;
  }

  /**
   * Returns the result of the test's last call or, for a batch, the result that the suite read
   * last. Returns undefined if there is none.
   */
  readLastResult(): { label: string; value: string } | undefined {
    const last = this.expandCalls(noFailure).findLast(({ by }) => by === 'test');
    if (!last?.outcome) return undefined;
    const { label, outcome } = last;
    const options = { highlights: new Set(['undefined']), isLast: true };
    const line = this.formatOne(
      { by: 'test', label, args: null, outcome },
      maxResultChars,
      options,
    );
    return { label, value: line.slice(`${label} -> `.length) };
  }

  /**
   * Formats the calls for a failure, one string each: the first few, the last few and the test's
   * last call, with counts of the omitted ones.
   */
  read(failure: FailureFocus = noFailure): string[] {
    const relevant = omitEarlierCallbacks(omitCorrectCalls(this.expandCalls(failure), failure));
    const format = (first: number, last: number) =>
      collapseRepeats(
        this.formatCalls(omitMiddleCalls(relevant, first, last), {
          highlights: failure.highlights,
          seenObjects: new Map(),
        }),
      );
    const full = format(headCalls, tailCalls);
    if (full.join('\n').split('\n').length <= maxLines) return full;
    const shortened = format(headCalls / 2, tailCalls / 2);
    // Never drop a call that threw. Its error may be the cause, and it shows which step the test
    // depends on.
    return shortened.filter(isThrowLine).length === full.filter(isThrowLine).length
      ? shortened
      : full;
  }

  /** Formats every retained call on one line, plus a line that counts the dropped ones. */
  readAll(): string[] {
    const calls = expandSteps(omitMiddleCalls(this.calls, headCalls, this.tailLimit));
    return this.formatCalls(calls, { highlights: noFailure.highlights });
  }

  private expandCalls(failure: FailureFocus): LoggedCall[] {
    return expandLastBatch(expandSteps(this.calls), failure);
  }

  private formatCalls(
    calls: readonly LoggedCall[],
    options: Omit<CallFormatOptions, 'isLast'>,
  ): string[] {
    const last = calls.findLast(({ by }) => by === 'test');
    const maxChars = getCharsPerCall(calls.length);
    return calls.map((call) =>
      call.count === undefined
        ? this.formatOne(call, call === last ? getCharsPerCall(1) : maxChars, {
            ...options,
            isLast: call === last,
          })
        : formatGap(call.count),
    );
  }

  /** Formats one call. Its values come from the sandbox and may be malformed. */
  private formatOne(...[call, maxChars, options]: Parameters<CallFormatter>): string {
    try {
      return this.print(call, maxChars, options);
    } catch {
      return `${call.label}(...)`;
    }
  }
}

const noFailure: FailureFocus = { highlights: new Set(), getWrongIndexes: () => [] };

/** Index of the name in an encoded error. The message comes next. */
const errorNameIndex = 2;
const maxResultChars = 200;
const headCalls = 4;
const tailCalls = 8;
const maxTraceCalls = 400;
/** If the calls need more lines than this, only half as many calls are shown. */
const maxLines = 32;

/**
 * Returns the character budget per call. Fewer calls get more each, since the decisive detail is
 * often deep inside an argument.
 */
function getCharsPerCall(calls: number): number {
  const [min, total, max] = [360, 4000, 1600];
  return Math.min(max, Math.max(min, Math.floor(total / calls)));
}

/**
 * Collapses consecutive identical calls into one with a count. The last call keeps its own line,
 * because the failure is about it.
 */
function collapseRepeats(texts: readonly string[]): string[] {
  const isRepeat = (i: number) =>
    i < texts.length - 1 && texts[i] === texts[i - 1] && !isThrowLine(texts[i]!);
  return texts.flatMap((text, i) => {
    if (isRepeat(i)) return [];
    let count = 1;
    while (isRepeat(i + count)) count += 1;
    return count === 1 ? text : text.replace(/$/m, ` (${count} times)`);
  });
}

function isThrowLine(text: string): boolean {
  return text.includes(' -> threw ');
}

function formatGap(count: number): string {
  return `... ${count} more ${count === 1 ? 'call' : 'calls'} ...`;
}
