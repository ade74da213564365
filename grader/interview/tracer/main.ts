// The module that an instrumented file imports. It runs in the sandbox, where it records the calls
// that the tests cause, experiments with copies of them, and prints one finding per line.
import { type Random, seededRandom } from 'course/kit';
import type { Finding } from '../findings.ts';
import { bluntMutations, Examiner } from './examiner.ts';
import { type FunctionInfo, Replay } from './replay.ts';
import { ownPrototypes, Snapshot } from './snapshot.ts';

type AnyFunction = (this: unknown, ...args: unknown[]) => unknown;

/** After this many calls to a function, ever fewer of them are recorded. */
const eagerCalls = 60;
/** A longer call is too hard to follow. */
const maxRecordedSteps = 250;
/** The functions share this, which takes a few seconds in all. */
const maxWork = 3_000_000;
/** A function from the stub makes better questions than a helper, so it gets more shares. */
const stubShares = 4;

class Tracer {
  private random: Random | undefined;
  private steps = 0;
  private totalShares = 0;
  /** The snapshots of the real calls that are in progress. */
  private readonly snapshots: Snapshot[] = [];

  /** Starts recording, once the file has loaded. */
  start(seed: number, classes: readonly { prototype: object }[], blunt: readonly number[]): void {
    for (const id of blunt) bluntMutations.add(id);
    this.random = seededRandom(seed);
    for (const { prototype } of classes) ownPrototypes.add(prototype);
  }

  /** Counts a step, and returns whether the mutation is switched on. */
  step(mutation?: number): boolean {
    if (Replay.current) return Replay.current.step(mutation);
    this.steps += 1;
    return false;
  }

  /** Notes the value of an operand, which may be the subject of some mutations. */
  read<T>(value: T, mutations?: readonly number[]): T {
    Replay.current?.read(value, mutations);
    return value;
  }

  /** Notes a variable, to read it after the call. */
  watch(id: number, getValue: () => unknown): void {
    const replay = Replay.current;
    replay?.watch(id, () => replay.view(getValue()));
  }

  /** Hides the values within a sort, since nobody can know in which order it compares the items. */
  comparator(compare: unknown): unknown {
    const replay = Replay.current;
    if (!replay || typeof compare !== 'function') return compare;
    return (a: unknown, b: unknown) => {
      replay.sortDepth += 1;
      const order = compare(a, b);
      replay.sortDepth -= 1;
      return order;
    };
  }

  /** Marks code that can't be replayed. */
  abort(): void {
    Replay.current?.abort();
  }

  /** Records the result if the code is about to call a function from its input, such as a client's. */
  spy(target: AnyFunction): unknown {
    if (Replay.current || !this.snapshots.some((snapshot) => snapshot.hasMocks(target)))
      return target;
    return new Proxy(() => {}, {
      apply: (_, self, args) =>
        this.recordResult(target, undefined, () => target.apply(self, args)),
      get: (_, key) => {
        const method = Reflect.get(target, key);
        return (
          method &&
          ((...args: unknown[]) => this.recordResult(target, key, () => method.apply(target, args)))
        );
      },
    });
  }

  /** Returns a version of the function whose calls are examined. */
  wrap(info: FunctionInfo, original: AnyFunction): AnyFunction {
    const examiner = new Examiner(info.mutations, () => this.random!.next(), print);
    let count = 0;
    const shares = info.watch === null ? stubShares : 1;
    this.totalShares += shares;
    const run: AnyFunction = function (...args) {
      tracer.step();
      Replay.current?.functions.add(info.id);
      const result = original.apply(this, args);
      if (Replay.current && info.watch !== null) {
        const view = Replay.current.view(result);
        Replay.current.watch(info.watch, () => view);
      }
      return result;
    };
    return function (...args) {
      const { random, totalShares } = tracer;
      const isDone = examiner.work > (maxWork * shares) / totalShares;
      if (Replay.current || !random || isDone || random.next() * ++count > eagerCalls)
        return run.apply(this, args);
      return tracer.recordCall(info, examiner, run, this, args);
    };
  }

  private recordCall(
    info: FunctionInfo,
    examiner: Examiner,
    run: AnyFunction,
    self: unknown,
    args: unknown[],
  ): unknown {
    const names = args.map((_, index) => info.params[index] ?? `arguments[${index}]`);
    const named = Object.fromEntries(names.map((name, index) => [name, args[index]]));
    const snapshot = new Snapshot(info.isMethod ? { ...named, this: self } : named);
    const start = this.steps;
    this.snapshots.push(snapshot);
    try {
      return run.apply(self, args);
    } finally {
      this.snapshots.pop();
      const steps = this.steps - start;
      const invoke = (input: Record<string, unknown>) =>
        run.apply(
          input.this,
          names.map((name) => input[name]),
        );
      if (snapshot.isComplete && steps <= maxRecordedSteps)
        withoutStacks(() =>
          examiner.examine({ callee: info.id, input: snapshot.root, steps, invoke }),
        );
    }
  }

  private recordResult(target: unknown, key: unknown, call: () => unknown): unknown {
    const record = (outcome: 'returns' | 'throws', value: unknown) => {
      for (const snapshot of this.snapshots) {
        const mock = snapshot.findMock(target, key);
        if (mock) snapshot.record(mock, outcome, value);
      }
      return value;
    };
    try {
      return record('returns', call());
    } catch (error) {
      throw record('throws', error);
    }
  }
}

/** Most experiments end in an error, and capturing its stack would take most of the time. */
function withoutStacks(work: () => void): void {
  const { stackTraceLimit } = Error;
  Reflect.set(Error, 'stackTraceLimit', 0);
  try {
    work();
  } finally {
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  }
}

function print(finding: Finding): void {
  process.stdout.write(`\n${JSON.stringify(finding).replaceAll('ǂ', '#')}\n`);
}

export const tracer = new Tracer();

/** Silences the student's logging, which would use up the room for findings. */
export const console = new Proxy({}, { get: () => () => {} });
