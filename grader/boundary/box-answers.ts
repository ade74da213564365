import { boxModules } from './box-modules.ts';
import { CallWatch } from './box-watch.ts';
import { missingExport, missingFunction } from './missing-part.ts';
import type { ModuleFile, Outcome, Question, Request, Step, Target } from './protocol.ts';
import type { Outside } from './realm/outside.ts';
import { Side } from './side.ts';
import { Tag, tagged, type Wire, WireError } from './wire.ts';

// Taken before a learner's file loads and can replace it.
const { stringify } = JSON;
const { captureStackTrace = () => {} } = Error;

const mostClasses = 1000;

type Callable = (...args: unknown[]) => unknown;
/** What a step of a batch gave, here where it stays what it is. */
type Gave = { readonly value: unknown } | { readonly error: unknown };
type Constructor = new (...args: unknown[]) => object;

/** A frame that came. If it `isPlain`, all of its values stand for themselves; the trusted side has seen to their size. */
export interface Frame {
  readonly frame: object;
  readonly isPlain: boolean;
}

/**
 * Serves requests on the learner's file; `ask` puts a question to the trusted side and waits for its answer. An outcome is given as
 * JSON text, because what it tells of may be changed by the next call.
 */
export function answerer(
  ask: (question: Question) => Frame,
  compile: Outside['compile'],
): (request: Request, isPlain: boolean) => string {
  const file = new LearnerFile(ask, compile);
  return (request, isPlain) => file.answer(request, isPlain);
}

class LearnerFile {
  private modules;
  private readonly side: Side;
  private exported: Record<string, unknown> = {};
  private classes: Constructor[] = [];
  private watch: CallWatch | undefined;
  /** The file, where it is loaded anew before each use. */
  private forgotten: ModuleFile | undefined;

  constructor(
    private readonly ask: (question: Question) => Frame,
    private readonly compile: Outside['compile'],
  ) {
    this.modules = this.makeModules();
    this.side = new Side({
      call: (ref, method, args) =>
        this.settle(this.ask({ ask: 'call', ref, method, args: this.side.encode(args) })),
      read: (ref, key) => this.settle(this.ask({ ask: 'read', ref, key })),
      instance: () => {
        throw new WireError('the sandbox has no instances from the trusted side');
      },
      staysHere: (target) => this.classes.some((type) => target instanceof type),
      mayBeCallable: () => true,
    });
  }

  answer(request: Request, isPlain: boolean): string {
    switch (request.do) {
      case 'load':
        if (request.watching) this.watch = new CallWatch();
        if (request.watching === 'forgetting') this.forgotten = request;
        return this.outcomeOf(() => this.load(request));
      case 'report':
        return this.outcomeOf(() => this.watch?.watched);
      case 'batch':
        return `{"value":[${this.doAll(request.steps, isPlain).join()}]}`;
      default:
        return this.outcomeOf(() => this.doOne(request, [], isPlain));
    }
  }

  private doAll(steps: readonly Step[], isPlain: boolean): string[] {
    const gave: Gave[] = [];
    return steps.map((step, i) =>
      this.outcomeOf(() => {
        try {
          const value = this.doOne(step, gave, isPlain);
          gave[i] = { value };
          return value;
        } catch (error) {
          gave[i] = { error };
          throw error;
        }
      }),
    );
  }

  private doOne(step: Step, gave: readonly Gave[], isPlain: boolean): unknown {
    const target = this.target(step.on, gave);
    switch (step.do) {
      case 'construct': {
        const args = this.decode(step.args, isPlain) as unknown[];
        const construct = () => new (target as Constructor)(...args);
        return this.watch ? this.watch.around(step, args, construct) : construct();
      }
      case 'call': {
        const args = this.decode(step.args, isPlain) as unknown[];
        const value = this.watch
          ? this.watch.around(step, args, () => call(target, step, args))
          : call(target, step, args);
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

  private makeModules(): ReturnType<typeof boxModules> {
    return boxModules((question) => this.ask(question).frame, this.compile);
  }

  /** The objects that were made until now stay instances of the learner's classes. */
  private forget(): void {
    if (!this.forgotten || this.watch?.isInCall) return;
    const { classes } = this;
    this.modules = this.makeModules();
    this.load(this.forgotten);
    this.classes.push(...classes.slice(0, mostClasses));
  }

  /** `gave` holds what the steps before this one gave; one that failed fails those that are aimed at it. */
  private target(on: Target, gave: readonly Gave[]): unknown {
    if ('ref' in on) return this.side.findKept(on.ref);
    if ('step' in on) {
      const before = gave[on.step];
      if (!before) throw new ReferenceError(`step ${on.step} of this batch returned nothing`);
      if ('error' in before) throw before.error;
      return before.value;
    }
    this.forget();
    if (!(on.export in this.exported)) throw missingExport(on.export, this.exported);
    return this.exported[on.export];
  }

  private decode(wire: Wire, isPlain: boolean): unknown {
    return isPlain ? wire : this.side.decode(wire);
  }

  private settle({ frame, isPlain }: Frame): unknown {
    const outcome = frame as Outcome;
    if ('threw' in outcome) throw markCall(this.decode(outcome.threw, isPlain));
    return this.decode(outcome.value, isPlain);
  }

  private outcomeOf(work: () => unknown): string {
    try {
      return stringify({ value: this.side.encode(work()) });
    } catch (error) {
      return this.describeThrown(error);
    }
  }

  private describeThrown(error: unknown): string {
    try {
      return stringify({ threw: this.side.encode(error) });
    } catch {
      const said = "the thrown value can't be displayed";
      return stringify({ threw: tagged(Tag.error, 'Error', said, '', {}) });
    }
  }
}

/** An error of the trusted side comes without a stack. It gets that of the learner's call, which says where it was made. */
function markCall(thrown: unknown): unknown {
  if (thrown instanceof Error) captureStackTrace(thrown);
  return thrown;
}

function call(target: unknown, { method }: Step & { do: 'call' }, args: unknown[]): unknown {
  const callable = method === null ? target : (target as Record<string, unknown>)[method];
  if (typeof callable !== 'function') throw missingFunction(target, method);
  return (callable as Callable).apply(method === null ? undefined : target, args);
}

function isClass(item: unknown): item is Constructor {
  return (
    typeof item === 'function' && typeof item.prototype === 'object' && item.prototype !== null
  );
}
