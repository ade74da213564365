// Formats one entry of the call log that a failed test shows. The test suite and the learner's code
// run in separate processes, so an entry holds its arguments and result in the encoded form
// (`Wire`) in which they crossed between the two. This file decodes them for display and prints
// them.
//
// An encoded value refers to functions and objects with methods by id, and each side has its own
// ids. So the direction that a value traveled in decides how its ids are turned into names.
import type { CallFormatOptions } from './call-log.ts';
import { type DecodeHooks, decodeAll, Opaque } from './decode.ts';
import type { LoggedCall } from './logged-call.ts';
import { ignoreSharedObjects } from './shared-objects.ts';
import { getTag, type Reference, Tag, type Wire } from './wire.ts';

/** Looks up the display names of objects by id, for the learner's side and the suite's side. */
export interface ObjectNames {
  getLearnerName(id: number): string;
  /** Returns undefined if the object has no name. */
  getSuiteName(id: number): string | undefined;
}

/** Formats a value in about `maxChars` characters, always keeping `highlights` visible. */
export type ValueFormatter = (
  value: unknown,
  maxChars: number,
  highlights: ReadonlySet<string>,
) => string;

/** A logged call with its values decoded, ready for formatting. */
export interface DecodedCall {
  /**
   * The indentation and words that say who made the call. Empty for the suite's own top-level
   * calls.
   */
  readonly prefix: string;
  readonly label: string;
  /** Undefined for a property read. */
  readonly args: readonly unknown[] | undefined;
  /** The return value. Undefined if the call threw or its result isn't shown. */
  readonly result: { readonly value: unknown } | undefined;
  /** Printed if there is no `result`: ` -> threw ...` or an empty string. */
  readonly ending: string;
  readonly note: string;
}

/** The character budget per value, and what is known about the failure. */
export type LayoutOptions = { readonly maxChars: number } & Required<
  Pick<CallFormatOptions, 'highlights' | 'seenObjects'>
>;

/** Formats a call on as many lines as it needs. */
export type CallLayout = (call: DecodedCall, options: LayoutOptions) => string;

/** A value cut any shorter is useless. */
const minCharsPerValue = 120;

/**
 * Formats a logged call in about `maxChars` characters. It's a single line, such as
 * `store.put("a", "1") -> { rev: 2 }`, unless both `layOut` and `seenObjects` are given. A thrown
 * error is always shown. A result is usually hidden if it's undefined or has only methods.
 */
export function formatLoggedCall(
  { by, label, args: readArgs, outcome: readOutcome, note, copiesBack }: LoggedCall,
  formatValue: ValueFormatter,
  names: ObjectNames,
  maxChars: number,
  {
    highlights = noHighlights,
    isLast = false,
    seenObjects,
    layOut,
  }: Partial<CallFormatOptions> & { layOut?: CallLayout | undefined } = {},
): string {
  const args = readArgs && listItems(ignoreSharedObjects(readArgs()));
  const outcome = readOutcome?.();
  // Split the budget between the result and the arguments that are encoded as arrays.
  const largeValueCount = (args ?? []).filter((item) => Array.isArray(item)).length + 1;
  const charsPerValue = Math.max(minCharsPerValue, Math.floor(maxChars / largeValueCount));
  const print = (value: unknown) => formatValue(value, charsPerValue, highlights);
  const getSuiteNameOrDefault = (id: number) => names.getSuiteName(id) ?? 'an object from the test';
  const suiteToLearnerHooks = createDisplayHooks(names.getLearnerName, names.getSuiteName);
  const learnerToSuiteHooks = createDisplayHooks(getSuiteNameOrDefault, () => undefined);
  // Arguments come from the learner's code only in a callback. A result comes from it only when
  // the test was the caller. All other values come from the suite.
  const argumentHooks = by === 'learner' ? learnerToSuiteHooks : suiteToLearnerHooks;
  const resultHooks = by === 'test' ? learnerToSuiteHooks : suiteToLearnerHooks;
  const threw = outcome && 'threw' in outcome;
  const decoded = outcome && !threw ? decodeResult(outcome.value, resultHooks) : undefined;
  // If the test asked to see the arguments after the call, the sandbox sent `{ value, args }`.
  const value = copiesBack ? (decoded as { value?: unknown } | undefined)?.value : decoded;
  // `-> undefined` is noise, except for a lookup that found nothing, and on the last call of a test
  // that failed on an undefined value.
  const isMiss =
    /\bget$/.test(label) && outcome && !threw && getTag(outcome.value) === Tag.undefined;
  const showsResult =
    value !== undefined || isMiss || (isLast && outcome && !threw && highlights.has('undefined'));
  const call: DecodedCall = {
    prefix: prefixes[by],
    label,
    args: args?.map((item) => decodeAll(item, argumentHooks)),
    result: showsResult ? { value } : undefined,
    ending: threw ? ` -> threw ${formatThrown(decodeAll(outcome.threw, resultHooks), print)}` : '',
    note: note ? ` (${note})` : '',
  };
  return layOut && seenObjects
    ? layOut(call, { maxChars: charsPerValue, highlights, seenObjects })
    : formatOnOneLine(call, print);
}

function formatOnOneLine(call: DecodedCall, print: (value: unknown) => string): string {
  const ending = call.result ? ` -> ${print(call.result.value)}` : call.ending;
  return call.prefix + withArguments(call.label, call.args?.map(print)) + ending + call.note;
}

const noHighlights: ReadonlySet<string> = new Set();

/**
 * The prefix for each value of `LoggedCall.by`. Entries that happen during a call are indented:
 * - `test`: the test called the learner's code.
 * - `suite`: the suite called one of its own objects.
 * - `gap`: a placeholder for omitted calls.
 * - `learner`: the learner's code called back into the suite.
 * - `meanwhile`: the suite called one of its own objects during that callback.
 * - `answer`: that callback's result, on its own line after the `meanwhile` calls.
 */
const prefixes = {
  test: '',
  suite: '',
  gap: '',
  learner: '  your code called ',
  meanwhile: '    meanwhile ',
  answer: '    result of ',
} as const;

/**
 * Appends the arguments to a label. An assignment's label ends in `=`, and a property read has no
 * arguments.
 */
function withArguments(label: string, args: string[] | undefined): string {
  if (!args) return label;
  return label.endsWith(' =') ? `${label} ${args.join(', ')}` : `${label}(${args.join(', ')})`;
}

function decodeResult(wire: Wire, hooks: DecodeHooks): unknown {
  return hasOnlyMethods(wire) ? undefined : decodeAll(wire, hooks);
}

/**
 * Returns whether a value is an object with only methods. It isn't printed, since the calls on it
 * are more informative.
 */
function hasOnlyMethods(wire: Wire): boolean {
  if (getTag(wire) !== Tag.object) return false;
  const [_marker, _tag, _id, dataFields] = wire as Wire[];
  return Object.keys(dataFields ?? {}).length === 0;
}

/**
 * Creates decode hooks that show remote objects by name instead of creating callable proxies.
 * `getReceiverName` names an object that belongs to the side that received the value, and
 * `getSenderName` one that belongs to the side that sent it. A sender's object without a name is
 * shown by its data, or else by its members. `Opaque` prints its text as is.
 */
function createDisplayHooks(
  getReceiverName: (id: number) => string,
  getSenderName: (id: number) => string | undefined,
): DecodeHooks {
  return {
    getProxy: ({ kind, name }: Reference) =>
      new Opaque(kind === 'function' ? `function ${name || '(anonymous)'}` : `a ${name}`),
    withMethods: (data, { id, methods, getters }) => {
      const name = getSenderName(id);
      if (name !== undefined) return new Opaque(name);
      return Object.keys(data).length > 0 ? data : new Opaque(formatMembers(methods, getters));
    },
    getLocal: (id) => new Opaque(getReceiverName(id)),
    createError: (name, message) => Object.assign(new Error(message), { name }),
    mayBeCallable: () => false,
  };
}

const maxShownMembers = 2;

/** Formats an object whose state is private: `{ get(), list() }`. */
function formatMembers(methods: readonly string[], getters: readonly string[]): string {
  const members = [...methods.map((name) => `${name}()`), ...getters];
  const more = members.length > maxShownMembers ? ', ...' : '';
  return `{ ${members.slice(0, maxShownMembers).join(', ')}${more} }`;
}

function formatThrown(value: unknown, print: (value: unknown) => string): string {
  return value instanceof Error ? `${value.name}: ${value.message}` : print(value);
}

/** Returns the items of an encoded array. A tagged one is `[marker, tag, ...items]`. */
function listItems(args: Wire): Wire[] {
  if (!Array.isArray(args)) return [];
  return getTag(args) === Tag.array ? args.slice(2) : args;
}
