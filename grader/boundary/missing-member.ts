// Errors for exports and methods that a suite uses but the learner's file doesn't define. The
// learner's code didn't throw them, so their messages have to stand on their own.

/** Creates the error for a missing export, listing some exports that the file does have. */
export function missingExportError(name: string, exported: object): ReferenceError {
  const others = Object.keys(exported).slice(0, 5).join(', ');
  const hint = others ? ` (it exports ${others})` : '';
  return new ReferenceError(`your file exports no member named ${name}${hint}`);
}

/** Creates the error for calling an export or method that isn't a function. */
export function missingFunctionError(target: unknown, method: string | null): ReferenceError {
  if (method === null)
    return new ReferenceError(
      'your code returned a non-function where the test expects a function',
    );
  const { name } = Object(target).constructor ?? {};
  const owner = typeof name === 'string' && name !== 'Object' ? name : 'object';
  return new ReferenceError(`your ${owner} has no method ${method}`);
}

/** Returns whether an error was created by one of the functions above. */
export function isMissingMemberError({ name, message }: Error): boolean {
  return (
    name === 'ReferenceError' && /^your (file exports no|code returned a|\S+ has no) /.test(message)
  );
}
