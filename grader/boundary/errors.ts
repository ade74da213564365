import * as kit from 'course/kit';

const { apply, set } = Reflect;

/**
 * Rebuilds an error that was sent between the grader and the learner's sandbox, in either
 * direction, with its name, message and own properties. `className` comes from
 * `getErrorClassName`. The remote stack is dropped: it means nothing here and
 * must not be mistaken for a local one.
 */
export function rebuildError(
  name: string,
  message: string,
  data: Record<string, unknown>,
  className: string,
): Error {
  const error = createStacklessError(name === 'TypeError' ? rewordTypeError(message) : message);
  const prototype = errorPrototypes.get(className);
  if (prototype) Object.setPrototypeOf(error, prototype);
  define(error, 'stack', `${name}: ${message}`, false);
  for (const [key, value] of Object.entries(data)) {
    if (shouldCopyField(key, value)) define(error, key, value, true);
  }
  if (error.name !== name) define(error, 'name', name, false);
  return error;
}

/**
 * Removes what the learner never wrote from a runtime error: the variable that a compiler adds for
 * an import, and the proxy that rejected a write to a frozen value.
 */
export function rewordTypeError(message: string): string {
  return message
    .replace(/\b(?:import_\w+|__module\d+)\./g, '')
    .replace(/\(0 ?, ?([\w$]+)\)/g, '$1')
    .replace(/'deleteProperty' on proxy: trap returned falsish for/, 'Cannot delete')
    .replace(/'\w+' on proxy: trap returned falsish for/, 'Cannot assign to read only');
}

/** Like `Reflect.apply`, but rewords a TypeError for a caller in the same sandbox. */
export function applyAndReword(target: CallableFunction, self: unknown, args: unknown[]): unknown {
  try {
    return apply(target, self, args);
  } catch (error) {
    if (error instanceof TypeError) {
      for (const key of ['stack', 'message'] as const)
        set(error, key, String(error[key]).replace(error.message, rewordTypeError));
    }
    throw error;
  }
}

/**
 * Returns the name of the kit or built-in class that an error is an instance of. The error's own
 * `name` doesn't say, because a subclass can change it and any error can claim it.
 */
export function getErrorClassName(error: object): string {
  const prototype = Object.getPrototypeOf(error);
  return prototype ? (errorClassNames.get(prototype) ?? getErrorClassName(prototype)) : 'Error';
}

/** Returns whether an error is an instance of a class that `course/kit` exports. */
export function isKitError(error: Error): boolean {
  return kitErrors.has(getErrorClassName(error));
}

/** Creates an error without capturing a stack, which is expensive and useless here. */
function createStacklessError(message: string): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return new Error(message);
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Prototypes of JavaScript's own error classes, with their names. */
const builtInErrors = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError].map(
  (type) => [type.name, type.prototype] as const,
);

/** Prototypes of the error classes that `course/kit` exports, by name. */
const kitErrors = new Map(
  Object.values(kit as Record<string, unknown>)
    .filter(
      (item): item is new () => Error =>
        typeof item === 'function' && item.prototype instanceof Error,
    )
    .map((item) => [item.name, item.prototype as Error]),
);

const errorPrototypes = new Map([...builtInErrors, ...kitErrors]);
const errorClassNames = new Map([...errorPrototypes].map(([name, prototype]) => [prototype, name]));

/**
 * Returns whether to copy a property. `name` and `message` must be strings, whatever the sender put
 * there, because our messages are built from them.
 */
function shouldCopyField(key: string, value: unknown): boolean {
  return key !== 'stack' && (typeof value === 'string' || (key !== 'name' && key !== 'message'));
}

function define(error: Error, key: string, value: unknown, enumerable: boolean): void {
  Object.defineProperty(error, key, { value, enumerable, writable: true, configurable: true });
}
