import type { CallFormatOptions } from './call-log.ts';
import { type DecodeHooks, decodeAll, Opaque } from './decode.ts';
import type { LoggedCall } from './logged-call.ts';
import { type Reference, Tag, tagOf, type Wire } from './wire.ts';

/** Says what stands behind an id: something of the learner's, or something of the suite's. */
export interface Names {
  learners(id: number): string;
  /** Undefined for what nobody has named. */
  suites(id: number): string | undefined;
}

/** Prints a value in about so many characters; `points` is what is kept of it in any case. */
export type PrintValue = (value: unknown, most: number, points: ReadonlySet<string>) => string;

/** A logged call with its values, ready to be printed. */
export interface SeenCall {
  /** Says whose call it is, if not the test's. */
  readonly before: string;
  readonly label: string;
  /** Undefined for a property. */
  readonly args: readonly unknown[] | undefined;
  readonly answer: { readonly value: unknown } | undefined;
  /** Where there is no answer: what it threw, behind an arrow, or nothing. */
  readonly ending: string;
  readonly note: string;
}

/** With how many characters of each value a call is told, and what is known of the failure. */
export type Within = { readonly most: number } & Required<
  Pick<CallFormatOptions, 'highlights' | 'seenObjects'>
>;

/** Prints a whole call, in as many lines as it needs. */
export type LayOutCall = (call: SeenCall, within: Within) => string;

/** Less of a value tells nothing. */
const leastOfAValue = 120;

/** A logged call in about `room` characters; without `layOut` on one line: `store.put("a", "1") -> { rev: 2 }`. */
export function printCall(
  { by, label, args: readArgs, outcome: readOutcome, note, copiesBack }: LoggedCall,
  printWithin: PrintValue,
  names: Names,
  room: number,
  {
    highlights = noPoints,
    isLast = false,
    seenObjects,
    layOut,
  }: Partial<CallFormatOptions> & { layOut?: LayOutCall | undefined } = {},
): string {
  const args = readArgs && listItems(readArgs());
  const outcome = readOutcome?.();
  const large = (args ?? []).filter((item) => Array.isArray(item)).length + 1;
  const most = Math.max(leastOfAValue, Math.floor(room / large));
  const print = (value: unknown) => printWithin(value, most, highlights);
  const suites = (id: number) => names.suites(id) ?? 'an object from the test';
  const toBox = makeViewer(names.learners, names.suites);
  const fromBox = makeViewer(suites, () => undefined);
  const asked = by === 'learner' ? fromBox : toBox;
  const answered = by === 'test' ? fromBox : toBox;
  const threw = outcome && 'threw' in outcome;
  const sent = outcome && !threw ? readAnswer(outcome.value, answered) : undefined;
  const value = copiesBack ? (sent as { value?: unknown } | undefined)?.value : sent;
  const isTold =
    value !== undefined || (isLast && outcome && !threw && highlights.has('undefined'));
  const call: SeenCall = {
    before: before[by],
    label,
    args: args?.map((item) => decodeAll(item, asked)),
    answer: isTold ? { value } : undefined,
    ending: threw ? ` -> threw ${printThrown(decodeAll(outcome.threw, answered), print)}` : '',
    note: note ? ` (${note})` : '',
  };
  return layOut && seenObjects
    ? layOut(call, { most, highlights, seenObjects })
    : onOneLine(call, print);
}

function onOneLine(call: SeenCall, print: (value: unknown) => string): string {
  const ending = call.answer ? ` -> ${print(call.answer.value)}` : call.ending;
  return call.before + withArguments(call.label, call.args?.map(print)) + ending + call.note;
}

const noPoints: ReadonlySet<string> = new Set();

/** What is told in the midst of a call stands a step further in. */
const before = {
  test: '',
  suite: '',
  gap: '',
  learner: '  your code called ',
  meanwhile: '    meanwhile ',
  answer: '    result of ',
} as const;

/** An assignment's label ends in `=`; a property has no arguments at all. */
function withArguments(label: string, given: string[] | undefined): string {
  if (!given) return label;
  return label.endsWith(' =') ? `${label} ${given.join(', ')}` : `${label}(${given.join(', ')})`;
}

function readAnswer(wire: Wire, incoming: DecodeHooks): unknown {
  return isMethodsAlone(wire) ? undefined : decodeAll(wire, incoming);
}

/** An object of which only the methods matter: their calls tell about it. */
function isMethodsAlone(wire: Wire): boolean {
  return tagOf(wire) === Tag.object && Object.keys((wire as Wire[])[3] ?? {}).length === 0;
}

/** A decoder's side that calls nobody: what stayed on the other side, or has a name, is shown by its name. */
function makeViewer(
  nameOf: (id: number) => string,
  nameOfSent: (id: number) => string | undefined,
): DecodeHooks {
  return {
    getProxy: ({ kind, name }: Reference) =>
      new Opaque(kind === 'function' ? `function ${name || '(anonymous)'}` : `a ${name}`),
    withMethods: (data, { id }) => {
      const name = nameOfSent(id);
      return name === undefined ? data : new Opaque(name);
    },
    getLocal: (id) => new Opaque(nameOf(id)),
    createError: (name, message) => Object.assign(new Error(message), { name }),
    mayBeCallable: () => false,
  };
}

function printThrown(value: unknown, print: (value: unknown) => string): string {
  return value instanceof Error ? `${value.name}: ${value.message}` : print(value);
}

/** The items of an encoded list. */
function listItems(args: Wire): Wire[] {
  if (!Array.isArray(args)) return [];
  return tagOf(args) === Tag.array ? args.slice(2) : args;
}
