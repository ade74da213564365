import { isKitError } from './errors.ts';
import type { ChangedArgument, ErrorOfCall, Step, Watched } from './protocol.ts';
import { shapeOf } from './shape.ts';

type Call = Step & { readonly do: 'call' | 'construct' };

/** A list, object, map or set of an argument, with what it held before the call. */
interface Held {
  readonly holder: object;
  readonly argument: number;
  readonly path: string;
  readonly entries: readonly Entry[];
}
type Entry = readonly [key: unknown, value: unknown];

const mostErrors = 500;
const longestText = 200;

/** Watches the calls of a test that is run again to find why it failed: what they do to their arguments, and their errors. */
export class CallWatch {
  private calls = 0;
  private depth = 0;
  private changed: ChangedArgument | null = null;
  private readonly errors: ErrorOfCall[] = [];

  /** Is the learner's code at work? */
  get isInCall(): boolean {
    return this.depth > 0;
  }

  get watched(): Watched {
    return { calls: this.calls, changed: this.changed, errors: this.errors };
  }

  /** Makes a call. One that the suite makes in the midst of another is not watched. */
  around(step: Call, args: readonly unknown[], work: () => unknown): unknown {
    if (this.isInCall) return work();
    this.calls += 1;
    const method = step.do === 'call' ? step.method : null;
    const callee = method ?? ('export' in step.on ? step.on.export : 'the returned function');
    const held = holdAll(args);
    this.depth += 1;
    try {
      const value = work();
      if (value instanceof Error) this.noteError(callee, 'returned', value);
      return value;
    } catch (error) {
      this.noteError(callee, 'threw', error);
      throw error;
    } finally {
      this.depth -= 1;
      this.noteChange(step, callee, held);
    }
  }

  private noteError(callee: string, how: ErrorOfCall['how'], error: unknown): void {
    if (this.errors.length >= mostErrors) return;
    const isError = error instanceof Error;
    const { code } = (isError ? error : {}) as { code?: unknown };
    this.errors.push({
      call: this.calls,
      callee,
      how,
      name: isError ? String(error.name).slice(0, longestText) : null,
      isOfKit: isError && isKitError(error.name),
      message: isError ? String(error.message).slice(0, longestText) : nameValue(error),
      code: typeof code === 'string' || typeof code === 'number' ? String(code) : null,
    });
  }

  private noteChange(step: Call, callee: string, held: readonly Held[]): void {
    for (const { holder, argument, path, entries } of held) {
      const change = findChange(holder, entries);
      if (!change) continue;
      this.changed = {
        call: this.calls,
        callee,
        argument,
        path: path + change.at,
        how: change.how,
        isChecked: step.do === 'call' && step.copyBack === true,
      };
      return;
    }
  }
}

function nameValue(value: unknown): string {
  if (typeof value === 'string') return `the string ${JSON.stringify(value.slice(0, longestText))}`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

/** All data in the arguments, the outer parts first. */
function holdAll(args: readonly unknown[]): Held[] {
  const held: Held[] = [];
  const seen = new Set<unknown>();
  const hold = (holder: unknown, argument: number, path: string) => {
    if (!isData(holder) || seen.has(holder)) return;
    seen.add(holder);
    held.push({ holder, argument, path, entries: entriesOf(holder) });
  };
  for (const [i, arg] of args.entries()) hold(arg, i, '');
  for (const { holder, argument, path, entries } of held)
    for (const [key, value] of entries) hold(value, argument, path + stepTo(holder, key));
  return held;
}

/** An object with methods is not: it changes itself when they are called. An object of Kubernetes always is. */
function isData(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  if (isCollection(value) || Object.hasOwn(value, 'metadata')) return true;
  const { methods, getters } = shapeOf(value);
  const hasOwn = Object.values(value).some((item) => typeof item === 'function');
  return !hasOwn && methods.length + getters.length === 0;
}

function isCollection(value: object): value is unknown[] | Map<unknown, unknown> | Set<unknown> {
  return Array.isArray(value) || value instanceof Map || value instanceof Set;
}

function entriesOf(holder: object): Entry[] {
  return isCollection(holder) ? [...holder.entries()] : Object.entries(holder);
}

/** As code: `.name`, `[2]`. */
function stepTo(holder: object, key: unknown): string {
  const written =
    typeof key === 'string' ? JSON.stringify(key) : typeof key === 'number' ? key : '...';
  if (holder instanceof Map) return `.get(${written})`;
  return typeof key === 'string' && /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${written}]`;
}

function findChange(
  holder: object,
  before: readonly Entry[],
): { how: ChangedArgument['how']; at: string } | null {
  const after = entriesOf(holder);
  if (isCollection(holder) && after.length !== before.length)
    return { how: after.length > before.length ? 'added' : 'removed', at: '' };
  const [was, is] = [new Map(before), new Map(after)];
  const set = after.find(([key, value]) => !was.has(key) || !Object.is(was.get(key), value));
  if (set && Array.isArray(holder) && haveSameValues(was, is)) return { how: 'ordered', at: '' };
  if (set) return { how: 'set', at: stepTo(holder, set[0]) };
  const deleted = before.find(([key]) => !is.has(key));
  return deleted ? { how: 'deleted', at: stepTo(holder, deleted[0]) } : null;
}

function haveSameValues(a: Map<unknown, unknown>, b: Map<unknown, unknown>): boolean {
  const [first, second] = [new Set(a.values()), new Set(b.values())];
  return first.size === second.size && [...first].every((value) => second.has(value));
}
