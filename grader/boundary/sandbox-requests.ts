// Runs inside the sandbox and serves requests from the trusted side, the grader process that runs
// the test suite. A request loads the learner's file or runs steps on it: a call, a constructor
// call, or a property read or write. When the learner's code calls back into the suite, a query
// travels the other way.
import { seededRandom } from 'course/kit';
import { missingExportError, missingFunctionError } from './missing-member.ts';
import type { ModuleFile, Outcome, Request, SandboxQuery, Step, Target } from './protocol.ts';
import type { RealmHost } from './realm/realm-host.ts';
import { CallWatcher } from './sandbox-call-watcher.ts';
import { setPrintedChars } from './sandbox-console.ts';
import { createModuleLoader } from './sandbox-modules.ts';
import { Side } from './side.ts';
import { Tag, tagged, type Wire, WireError } from './wire.ts';

// Captured before a learner's file loads and can replace them.
const { stringify } = JSON;
const { captureStackTrace = () => {} } = Error;

const maxClasses = 1000;

type Callable = (...args: unknown[]) => unknown;
/** The result of one step of a batch, before it's encoded. */
type StepResult = { readonly value: unknown } | { readonly error: unknown };
type Constructor = new (...args: unknown[]) => object;

/**
 * A parsed frame. If `isPlain` is true, its values need no decoding, and the trusted side has
 * already checked their size.
 */
export interface ParsedFrame {
  readonly frame: object;
  readonly isPlain: boolean;
}

/**
 * Creates the function that runs the trusted side's requests against the learner's file, inside the
 * sandbox. `query` sends a query to the trusted side and blocks until the response. The handler
 * returns its outcome as JSON text, because the next call may mutate the values in it.
 */
export function createRequestHandler(
  query: (message: SandboxQuery) => ParsedFrame,
  compile: RealmHost['compile'],
): (request: Request, isPlain: boolean) => string {
  const file = new LearnerFile(query, compile);
  return (request, isPlain) => file.handleRequest(request, isPlain);
}

class LearnerFile {
  private modules;
  private readonly side: Side;
  private exported: Record<string, unknown> = {};
  private classes: Constructor[] = [];
  private watcher: CallWatcher | undefined;
  /**
   * Set if the file must be reloaded before each use of an export. A failed test is rerun this way
   * (`forgetting`) to see whether leftover module state caused it.
   */
  private fileToReload: ModuleFile | undefined;

  constructor(
    private readonly query: (message: SandboxQuery) => ParsedFrame,
    private readonly compile: RealmHost['compile'],
  ) {
    this.modules = this.createLoader();
    this.side = new Side({
      call: (ref, method, args) =>
        this.unwrapOutcome(
          this.query({ queryType: 'call', ref, method, args: this.side.encode(args) }),
        ),
      read: (ref, key) => this.unwrapOutcome(this.query({ queryType: 'read', ref, key })),
      createInstanceProxy: () => {
        throw new WireError('the sandbox has no instances from the trusted side');
      },
      isPassedByReference: (target) => this.classes.some((type) => target instanceof type),
      mayBeCallable: () => true,
    });
  }

  handleRequest(request: Request, isPlain: boolean): string {
    setPrintedChars(request.printedChars ?? 0);
    switch (request.op) {
      case 'load':
        // The same file must always earn the same points. A cluster's bundle has no types, and isn't
        // seeded, because it would generate the same names after every restart.
        if (request.types) Math.random = seededRandom(1).next;
        if (request.watching) this.watcher = new CallWatcher();
        if (request.watching === 'forgetting') this.fileToReload = request;
        return this.outcomeOf(() => this.load(request));
      case 'report':
        return this.outcomeOf(() => this.watcher?.report);
      case 'batch':
        return `{"value":[${this.runBatch(request.steps, isPlain).join()}]}`;
      default:
        return this.outcomeOf(() => this.runStep(request, [], isPlain));
    }
  }

  private runBatch(steps: readonly Step[], isPlain: boolean): string[] {
    const results: StepResult[] = [];
    return steps.map((step, i) =>
      this.outcomeOf(() => {
        try {
          const value = this.runStep(step, results, isPlain);
          results[i] = { value };
          return value;
        } catch (error) {
          results[i] = { error };
          throw error;
        }
      }),
    );
  }

  private runStep(step: Step, results: readonly StepResult[], isPlain: boolean): unknown {
    const target = this.resolveTarget(step.on, results);
    switch (step.op) {
      case 'construct': {
        const args = this.decode(step.args, isPlain) as unknown[];
        const construct = () => new (target as Constructor)(...args);
        return this.watcher ? this.watcher.watchCall(step, target, args, construct) : construct();
      }
      case 'call': {
        const args = this.decode(step.args, isPlain) as unknown[];
        const value = this.watcher
          ? this.watcher.watchCall(step, target, args, () => callTarget(target, step, args))
          : callTarget(target, step, args);
        return step.copyBack ? { value, args } : value;
      }
      case 'read':
        return (target as Record<string, unknown>)[step.key];
      case 'write':
        (target as Record<string, unknown>)[step.key] = this.decode(step.value, isPlain);
        return undefined;
    }
  }

  private load(file: ModuleFile): string[] {
    this.exported = this.modules.load(file);
    this.classes = Object.values(this.exported).filter(isClass);
    return Object.keys(this.exported);
  }

  private createLoader(): ReturnType<typeof createModuleLoader> {
    return createModuleLoader((message) => this.query(message).frame, this.compile);
  }

  /**
   * Reloads the file to discard its module-level state. Objects created earlier still count as
   * instances of the learner's classes.
   */
  private reloadIfNeeded(): void {
    if (!this.fileToReload || this.watcher?.isInCall) return;
    const { classes } = this;
    this.modules = this.createLoader();
    this.load(this.fileToReload);
    this.classes.push(...classes.slice(0, maxClasses));
  }

  /**
   * Resolves a step's target. `results` holds the results of the batch's earlier steps. Targeting a
   * step that failed rethrows its error.
   */
  private resolveTarget(on: Target, results: readonly StepResult[]): unknown {
    if ('ref' in on) return this.side.getLocal(on.ref);
    if ('step' in on) {
      const earlier = results[on.step];
      if (!earlier) throw new ReferenceError(`step ${on.step} of this batch returned nothing`);
      if ('error' in earlier) throw earlier.error;
      return earlier.value;
    }
    this.reloadIfNeeded();
    if (!(on.export in this.exported)) throw missingExportError(on.export, this.exported);
    return this.exported[on.export];
  }

  private decode(wire: Wire, isPlain: boolean): unknown {
    return isPlain ? wire : this.side.decode(wire);
  }

  private unwrapOutcome({ frame, isPlain }: ParsedFrame): unknown {
    const outcome = frame as Outcome;
    if ('threw' in outcome) throw attachCallerStack(this.decode(outcome.threw, isPlain));
    return this.decode(outcome.value, isPlain);
  }

  private outcomeOf(work: () => unknown): string {
    try {
      return stringify({ value: this.side.encode(work()) });
    } catch (error) {
      return this.encodeThrown(error);
    }
  }

  private encodeThrown(error: unknown): string {
    try {
      return stringify({ threw: this.side.encode(error) });
    } catch {
      const message = "the thrown value can't be displayed";
      return stringify({ threw: tagged(Tag.error, 'Error', message, '', {}) });
    }
  }
}

/**
 * Errors from the trusted side arrive without a stack. Attaches the current one, which shows where
 * the learner's code made the call.
 */
function attachCallerStack(thrown: unknown): unknown {
  if (thrown instanceof Error) captureStackTrace(thrown);
  return thrown;
}

function callTarget(target: unknown, { method }: Step & { op: 'call' }, args: unknown[]): unknown {
  const callable = method === null ? target : (target as Record<string, unknown>)[method];
  if (typeof callable !== 'function') throw missingFunctionError(target, method);
  return (callable as Callable).apply(method === null ? undefined : target, args);
}

function isClass(item: unknown): item is Constructor {
  return (
    typeof item === 'function' && typeof item.prototype === 'object' && item.prototype !== null
  );
}
