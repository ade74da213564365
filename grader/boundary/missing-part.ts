// What a suite asks for and a learner's file does not have. The learner threw nothing, so these errors speak for themselves.

/** The file exports something, but not under this name. */
export function missingExport(name: string, exported: object): ReferenceError {
  const others = Object.keys(exported).slice(0, 5).join(', ');
  const has = others ? ` (it exports ${others})` : '';
  return new ReferenceError(`your file exports no member named ${name}${has}`);
}

/** What should be called is no function: an export, or a method of what the learner's code made. */
export function missingFunction(target: unknown, method: string | null): ReferenceError {
  if (method === null)
    return new ReferenceError(
      'your code returned a non-function where the test expects a function',
    );
  const { name } = Object(target).constructor ?? {};
  const owner = typeof name === 'string' && name !== 'Object' ? name : 'object';
  return new ReferenceError(`your ${owner} has no method ${method}`);
}

/** Does an error stand for a part that a learner's file does not have? */
export function isMissingPart({ name, message }: Error): boolean {
  return (
    name === 'ReferenceError' && /^your (file exports no|code returned a|\S+ has no) /.test(message)
  );
}
