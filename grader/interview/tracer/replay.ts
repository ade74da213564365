import type { Symptom } from '../findings.ts';
import { type Copy, type Entry, getKind, Restorer } from './snapshot.ts';
import { createView, findDifference, type View } from './view.ts';

/** What the tracer knows about one of the student's functions. */
export interface FunctionInfo {
  readonly id: number;
  readonly params: readonly string[];
  readonly isMethod: boolean;
  /** The mutations in its own body. */
  readonly mutations: readonly number[];
  /** The watch that gets the function's results, if it's one of the student's own helpers. */
  readonly watch: number | null;
}

/** A call that happened during a test. */
export interface RecordedCall {
  readonly callee: number;
  /** The arguments by name, and `this`. */
  readonly input: Copy;
  /** The number of steps that the real call took. */
  readonly steps: number;
  invoke(input: Record<string, unknown>): unknown;
}

interface ReplayOptions {
  readonly omitted?: ReadonlySet<Entry>;
  readonly mutation?: number | undefined;
  /** Fills in `subjects`, which is slow. */
  readonly explains?: boolean;
}

interface MockCall {
  readonly name: string;
  readonly args: readonly View[];
}

/** Stops a mutation that loops forever. */
const maxSteps = 1000;

/** Runs a recorded call again, on a fresh copy of its input. */
export class Replay {
  /** The replay that's running, if any. */
  static current: Replay | undefined;
  /** False if the call crashed, or needed something that wasn't recorded. */
  isValid = true;
  steps = 0;
  sortDepth = 0;
  readonly covered = new Set<number>();
  readonly functions = new Set<number>();
  /** The value of every operand, in order. An object only counts as its kind. */
  readonly operands: unknown[] = [];
  /** The values of each mutation's subject. */
  readonly subjects = new Map<number, string[]>();
  readonly watches = new Map<number, (() => View)[]>();
  private readonly unorderedWatches = new Set<number>();
  private readonly mockCalls: MockCall[] = [];
  private readonly restorer: Restorer;
  private readonly input: Record<string, unknown>;
  private readonly outcome: unknown;
  private readonly threw: boolean = false;
  private resultView: View | undefined;
  private stateView: View | undefined;

  constructor(
    call: RecordedCall,
    private readonly options: ReplayOptions = {},
  ) {
    this.restorer = new Restorer(options.omitted ?? new Set(), (copy, path) =>
      this.createMock(copy, path),
    );
    this.input = this.restorer.restore(call.input, '') as Record<string, unknown>;
    Replay.current = this;
    try {
      this.outcome = call.invoke(this.input);
    } catch (error) {
      this.outcome = error;
      this.threw = true;
      if (/^(Type|Reference|Range)Error$/.test((error as Error)?.name)) this.isValid = false;
    } finally {
      Replay.current = undefined;
    }
  }

  get size(): number {
    return this.restorer.origins.size;
  }

  get result(): View {
    this.resultView ??= this.view(this.outcome);
    return this.resultView;
  }

  private get state(): View {
    this.stateView ??= this.view(this.input);
    return this.stateView;
  }

  /** Returns whether the mutation is switched on. */
  step(mutation?: number): boolean {
    if (++this.steps > maxSteps) this.abort();
    if (mutation === undefined) return false;
    this.covered.add(mutation);
    return mutation === this.options.mutation;
  }

  read(value: unknown, mutations?: readonly number[]): void {
    this.operands.push(getKind(value) ?? (value instanceof Error ? value.name : value));
    if (!this.options.explains || this.sortDepth > 0) return;
    for (const id of mutations ?? [])
      this.subjects.set(id, [...(this.subjects.get(id) ?? []), this.view(value).shortText]);
  }

  watch(id: number, getView: () => View): void {
    if (this.sortDepth > 0) this.unorderedWatches.add(id);
    this.watches.set(id, [...(this.watches.get(id) ?? []), getView]);
  }

  listValues(watch: number): string[] {
    if (this.unorderedWatches.has(watch)) return [];
    return (this.watches.get(watch) ?? []).map((getView) => getView().shortText);
  }

  view(value: unknown): View {
    return createView(value, this.restorer.origins);
  }

  abort(): never {
    this.isValid = false;
    throw new Error("the call can't be replayed");
  }

  /** Returns whether another replay took the same path, for the same reasons. */
  hasSameOperands({ operands, isValid }: Replay): boolean {
    return (
      isValid &&
      operands.length === this.operands.length &&
      operands.every((value, index) => Object.is(value, this.operands[index]))
    );
  }

  /** Returns whether the recorded results are also true of the queries that a mutant made. */
  coversQueries(mutant: Replay): boolean {
    const list = ({ mockCalls }: Replay, name: string) =>
      mockCalls
        .filter((call) => call.name === name)
        .map(formatCall)
        .join();
    return (
      mutant.isValid &&
      mutant.mockCalls.every(
        ({ name }) => !isQuery(name) || list(this, name).startsWith(list(mutant, name)),
      )
    );
  }

  /** Finds the first thing that a mutant did differently. */
  findSymptom(mutant: Replay): Symptom | undefined {
    if (!this.coversQueries(mutant)) return undefined;
    const listEffects = ({ mockCalls }: Replay) => mockCalls.filter(({ name }) => !isQuery(name));
    // After a different effect, the recorded results no longer apply, so it comes first.
    const effect = compareEffects(listEffects(this), listEffects(mutant));
    if (effect) return effect;
    const result = findDifference(this.result, mutant.result, 'result');
    if (result && result.path !== 'result') return { type: 'returns', ...result };
    const describe = (replay: Replay) =>
      `${replay.threw ? 'throw ' : ''}${replay.result.shortText}`;
    if (result)
      return { type: 'returns', path: '', right: describe(this), wrong: describe(mutant) };
    const state = findDifference(this.state, mutant.state, '');
    return state && { type: 'state', ...state };
  }

  private createMock({ entries }: Copy, path: string): object {
    let count = 0;
    return (...args: unknown[]) => {
      this.mockCalls.push({ name: shorten(path), args: args.map((arg) => this.view(arg)) });
      // The sheet says what a mock returns, so a reader doesn't need its arguments.
      for (const arg of args.toReversed())
        if (this.operands.at(-1) === (getKind(arg) ?? arg)) this.operands.pop();
      const entry = entries[count++];
      if (entry?.key === 'throws') {
        // Calling a missing function throws too, so the mock would otherwise seem unnecessary.
        this.operands.push(`${path} throws`);
        throw entry.value;
      }
      // A real call that wasn't recorded was made by the kit or by another file.
      if (!entry && this.options.mutation === undefined) this.abort();
      if (!entry || this.options.omitted?.has(entry)) return undefined;
      return this.restorer.restore(entry.value, getResultPath(path, count - 1));
    };
  }
}

function compareEffects(rights: MockCall[], wrongs: MockCall[]): Symptom | undefined {
  for (let index = 0; index < Math.max(rights.length, wrongs.length); index++) {
    const [right, wrong] = [rights[index], wrongs[index]];
    const count = (calls: MockCall[], name: string) =>
      calls.filter((call) => call.name === name).length;
    const name = [right?.name, wrong?.name].find(
      (each) => each && count(rights, each) !== count(wrongs, each),
    );
    if (name)
      return {
        type: 'count',
        path: name,
        right: `${count(rights, name)}`,
        wrong: `${count(wrongs, name)}`,
      };
    if (!right || right.name !== wrong?.name) continue;
    for (const [position, arg] of right.args.entries()) {
      const found = findDifference(arg, wrong.args[position], 'it');
      if (found)
        return {
          type: 'argument',
          ...found,
          path: right.name,
          field: found.path.replace(/^it\.?/, ''),
        };
    }
  }
  return undefined;
}

function formatCall({ name, args }: MockCall): string {
  return `${name}(${args.map(({ shortText }) => shortText)})`;
}

/** Guesses whether a function only reads. Skipping such a call is no symptom. */
export function isQuery(path: string): boolean {
  const isCallback = /^(?!on[A-Z])\w+$/.test(path);
  return (
    isCallback ||
    /[.ǂ](matches|results|get|list|now|has|is|find|range|read|fits|next|intn|by|related|satisfied|changes|lookup)([A-Z]\w*)?$/.test(
      path,
    )
  );
}

/** Names what a mock's call returned. */
export function getResultPath(path: string, index: number): string {
  return index === 0
    ? `${shorten(path)}(…)`
    : `‹what call ${index + 1} to ${shorten(path)} returned›`;
}

function shorten(path: string): string {
  return path.replace(/^(this|arguments\[\d+\])\.([\wǂ]+\.)*(?=[\wǂ]+\.[\wǂ]+$)/, '');
}
