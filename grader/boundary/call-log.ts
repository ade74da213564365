import { expandBatches, expandSteps } from './expand-batches.ts';
import { type FailureFocus, isNested, type LoggedCall, readAsJson } from './logged-call.ts';
import { findEnds, findThrows, headCalls, omitCalls, omitCorrectCalls } from './omit-calls.ts';
import { findEvidence, selectCalls } from './select-calls.ts';
import { ignoreSharedObjects } from './shared-objects.ts';
import { Tag, type Wire } from './wire.ts';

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
 * calls, those that threw, and the last few dozen, or several hundred for a trace. A batch of calls
 * is stored as one entry and only expanded when the log is read.
 */
export class CallLog {
  /**
   * True if the learner's code threw NotImplemented in this test. Showing that error marks the test
   * as waiting, so the log then doesn't look for evidence among the calls that it would omit.
   */
  hasReachedStub = false;
  private calls: LoggedCall[] = [];
  private tailLimit = tailCalls;

  /** `print` receives a budget in characters for all the values of a call. */
  constructor(private readonly print: CallFormatter) {}

  /** Clears the log for the next test. */
  clear(): void {
    this.calls = [];
    this.hasReachedStub = false;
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
    if (this.calls.length > 3 * this.tailLimit) this.calls = this.omitMiddleCalls();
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

  /** Formats the calls that matter for a failure, one string each, with counts of the others. */
  read(failure: FailureFocus = noFailure, expanded = this.expandCalls(failure)): string[] {
    const relevant = omitCorrectCalls(expanded, failure);
    const evidence = this.hasReachedStub ? [] : findEvidence(relevant, failure);
    const calls = selectCalls(relevant, evidence, failure);
    const options = { highlights: failure.highlights, seenObjects: new Map() };
    return collapseRepeats(calls, this.formatCalls(calls, options));
  }

  /** Formats every retained call on one line, plus a line that counts the dropped ones. */
  readAll(): string[] {
    return this.formatCalls(expandSteps(this.omitMiddleCalls()), {
      highlights: noFailure.highlights,
    });
  }

  /** Returns the retained entries, with batches expanded as far as the failure needs. */
  expandCalls(failure: FailureFocus): LoggedCall[] {
    return expandBatches(expandSteps(this.calls), failure, !this.hasReachedStub);
  }

  private omitMiddleCalls(): LoggedCall[] {
    const { calls } = this;
    const throws = this.hasReachedStub ? [] : findThrows(calls);
    return omitCalls(calls, new Set([...findEnds(calls, this.tailLimit), ...throws]));
  }

  private formatCalls(
    calls: readonly LoggedCall[],
    options: Omit<CallFormatOptions, 'isLast'>,
  ): string[] {
    const last = calls.findLast(({ by }) => by === 'test');
    const maxChars = getCharsPerCall(calls.length);
    return nameOwners(calls).map((call) =>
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
const tailCalls = 24;
const maxTraceCalls = 400;

/**
 * Returns the character budget per call. Fewer calls get more each, since the decisive detail is
 * often deep inside an argument.
 */
function getCharsPerCall(calls: number): number {
  const min = 360;
  const total = 4000;
  const max = 1600;
  return Math.min(max, Math.max(min, Math.floor(total / calls)));
}

/** Matches a field that holds an object with methods, and captures its name and the object's id. */
const holderPattern = new RegExp(String.raw`"(\w+)":\["\\u0000",${Tag.object},(\d+),`, 'g');

/** Names a suite's object after the field that it was passed in: `now` becomes `clock.now`. */
function nameOwners(calls: readonly LoggedCall[]): readonly LoggedCall[] {
  const isUnnamed = ({ by, label }: LoggedCall) => by === 'learner' && !label.includes('.');
  if (!calls.some(isUnnamed)) return calls;
  const passed = calls.map(({ by, args }) => (by === 'test' ? readAsJson(args) : '')).join();
  const holders = [...passed.matchAll(holderPattern)];
  return calls.map((call) => {
    const holder = isUnnamed(call) && holders.find(([, , id]) => Number(id) === call.target);
    return holder ? { ...call, label: `${holder[1]}.${call.label}` } : call;
  });
}

/**
 * Collapses consecutive identical calls into one with a count. The last call keeps its own line,
 * because the failure is about it, and so does a call whose callbacks follow.
 */
function collapseRepeats(calls: readonly LoggedCall[], texts: readonly string[]): string[] {
  const last = calls.findLast(({ by }) => by === 'test');
  const repeats = calls.map((call, i) => {
    const next = calls[i + 1];
    if (!next || texts[i] !== texts[i - 1] || call.threw || call.batch) return false;
    const hasMore = isNested(call) ? next.by === 'meanwhile' : isNested(next) || call === last;
    return !hasMore && serializeCall(call) === serializeCall(calls[i - 1]!);
  });
  return texts.flatMap((text, i) => {
    if (repeats[i]) return [];
    let count = 1;
    while (repeats[i + count]) count += 1;
    return count === 1 ? text : text.replace(/$/m, ` (${count} times)`);
  });
}

function serializeCall({ label, target, args, outcome, nested = [] }: LoggedCall): string {
  const values = [() => target, args, outcome].map(readAsJson);
  return [label, ...values, ...nested.map(serializeCall)].join();
}

function formatGap(count: number): string {
  return `... ${count} more ${count === 1 ? 'call' : 'calls'} ...`;
}
