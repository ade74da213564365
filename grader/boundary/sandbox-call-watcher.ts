import { isKitError } from './errors.ts';
import type { CallError, ChangedArgument, Step, WatchReport } from './protocol.ts';
import { getShape } from './shape.ts';

type Call = Step & { readonly op: 'call' | 'construct' };

/** A shallow copy of an array, object, map or set inside an argument, taken before the call. */
interface Snapshot {
  readonly container: object;
  readonly argument: number;
  readonly path: string;
  readonly entries: readonly Entry[];
}
type Entry = readonly [key: unknown, value: unknown];

const maxErrors = 500;
const maxTextLength = 200;

/**
 * Records the errors and argument mutations of calls into the learner's code. Used when a failed
 * test is rerun to find the cause.
 */
export class CallWatcher {
  private calls = 0;
  private depth = 0;
  private changed: ChangedArgument | null = null;
  private readonly errors: CallError[] = [];

  /** True while the learner's code is running. */
  get isInCall(): boolean {
    return this.depth > 0;
  }

  get report(): WatchReport {
    return { calls: this.calls, changed: this.changed, errors: this.errors };
  }

  /**
   * Runs and records a call. Nested calls that the suite makes during another call aren't recorded.
   */
  watchCall(step: Call, target: unknown, args: readonly unknown[], work: () => unknown): unknown {
    if (this.isInCall) return work();
    this.calls += 1;
    const method = step.op === 'call' ? step.method : null;
    const callee = method ?? ('export' in step.on ? step.on.export : getName(target));
    const snapshots = snapshotArguments(args);
    this.depth += 1;
    try {
      const value = work();
      if (value instanceof Error) this.recordError(callee, 'returned', value);
      return value;
    } catch (error) {
      this.recordError(callee, 'threw', error);
      throw error;
    } finally {
      this.depth -= 1;
      this.recordChange(step, callee, snapshots);
    }
  }

  private recordError(callee: string, how: CallError['how'], error: unknown): void {
    if (this.errors.length >= maxErrors) return;
    const isError = error instanceof Error;
    const { code } = (isError ? error : {}) as { code?: unknown };
    this.errors.push({
      call: this.calls,
      callee,
      how,
      name: isError ? String(error.name).slice(0, maxTextLength) : null,
      isOfKit: isError && isKitError(error),
      message: isError ? String(error.message).slice(0, maxTextLength) : describeValue(error),
      code: typeof code === 'string' || typeof code === 'number' ? String(code) : null,
    });
  }

  private recordChange(step: Call, callee: string, snapshots: readonly Snapshot[]): void {
    for (const { container, argument, path, entries } of snapshots) {
      const change = findChange(container, entries);
      if (!change) continue;
      this.changed = {
        call: this.calls,
        callee,
        argument,
        path: path + change.at,
        how: change.how,
        isChecked: step.op === 'call' && step.copyBack === true,
      };
      return;
    }
  }
}

/** A method that's a class field is read first, and then called as a function. */
function getName(target: unknown): string {
  return String(Object(target).name).replace('bound ', '');
}

function describeValue(value: unknown): string {
  if (typeof value === 'string')
    return `the string ${JSON.stringify(value.slice(0, maxTextLength))}`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

/** Snapshots every data container in the arguments, outermost first. */
function snapshotArguments(args: readonly unknown[]): Snapshot[] {
  const snapshots: Snapshot[] = [];
  const seen = new Set<unknown>();
  const addSnapshot = (container: unknown, argument: number, path: string) => {
    if (!isData(container) || seen.has(container)) return;
    seen.add(container);
    snapshots.push({ container, argument, path, entries: entriesOf(container) });
  };
  for (const [i, arg] of args.entries()) addSnapshot(arg, i, '');
  for (const { container, argument, path, entries } of snapshots) {
    for (const [key, value] of entries)
      addSnapshot(value, argument, path + formatAccessor(container, key));
  }
  return snapshots;
}

/**
 * Returns whether a value is plain data. An object with methods isn't, since its methods are
 * expected to mutate it, but a Kubernetes object always is.
 */
function isData(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  if (isCollection(value) || Object.hasOwn(value, 'metadata')) return true;
  const { methods, getters } = getShape(value);
  const hasOwnMethod = Object.values(value).some((item) => typeof item === 'function');
  return !hasOwnMethod && methods.length + getters.length === 0;
}

function isCollection(value: object): value is unknown[] | Map<unknown, unknown> | Set<unknown> {
  return Array.isArray(value) || value instanceof Map || value instanceof Set;
}

function entriesOf(container: object): Entry[] {
  return isCollection(container) ? [...container.entries()] : Object.entries(container);
}

/** Formats a key as an accessor, such as `.name` or `[2]`. */
function formatAccessor(container: object, key: unknown): string {
  const keyText =
    typeof key === 'string' ? JSON.stringify(key) : typeof key === 'number' ? key : '...';
  if (container instanceof Map) return `.get(${keyText})`;
  return typeof key === 'string' && /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${keyText}]`;
}

function findChange(
  container: object,
  before: readonly Entry[],
): { how: ChangedArgument['how']; at: string } | null {
  const after = entriesOf(container);
  if (isCollection(container) && after.length !== before.length)
    return { how: after.length > before.length ? 'added' : 'removed', at: '' };
  const oldEntries = new Map(before);
  const newEntries = new Map(after);
  const assigned = after.find(
    ([key, value]) => !oldEntries.has(key) || !Object.is(oldEntries.get(key), value),
  );
  if (assigned && Array.isArray(container) && haveSameValues(oldEntries, newEntries))
    return { how: 'ordered', at: '' };
  if (assigned) return { how: 'set', at: formatAccessor(container, assigned[0]) };
  const deleted = before.find(([key]) => !newEntries.has(key));
  return deleted ? { how: 'deleted', at: formatAccessor(container, deleted[0]) } : null;
}

function haveSameValues(a: Map<unknown, unknown>, b: Map<unknown, unknown>): boolean {
  const first = new Set(a.values());
  const second = new Set(b.values());
  return first.size === second.size && [...first].every((value) => second.has(value));
}
