/** The built-in error classes, by name. */
export const errorTypes: Record<string, ErrorConstructor | undefined> = {
  __proto__: null as never,
  Error,
  EvalError,
  RangeError,
  ReferenceError,
  SyntaxError,
  TypeError,
  URIError,
};

/** Creates an error in this realm with the given name. */
export function createError(name: string, message: string): Error {
  const type = errorTypes[name];
  return type ? new type(message) : Object.assign(new Error(message), { name });
}
