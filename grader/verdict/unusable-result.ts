/** The result of a call to the learner's code. */
export interface CallResult {
  /** The name of the function that was called, such as `registry.get`. */
  readonly label: string;
  /** The printed return value. */
  readonly value: string;
}

/**
 * Explains what a test needed from a result that it couldn't use. `suite` is the compiled code that
 * threw the error.
 */
export function describeUnusableResult(
  error: Error,
  result: CallResult | undefined,
  suite: string,
): string {
  const needed = inferNeededShape(error, suite);
  const returned = result
    ? `${result.label} returned ${result.value}`
    : 'Your code returned a value';
  if (needed === null) return `${returned}. The test couldn't use it: ${error.message}.`;
  return `${returned}, but the test needs ${needed}.`;
}

const arrayMemberPattern =
  /^(at|concat|entries|every|filter|find\w*|flat|flatMap|forEach|includes|indexOf|join|length|map|pop|push|reduce|reverse|shift|slice|some|sort|splice|to(Reversed|Sorted|Spliced)|with)$/;

/**
 * Infers what the test needed, such as `an array` or `an object with the field killPod`. Returns
 * null if the error doesn't reveal it.
 */
function inferNeededShape(error: Error, suite: string): string | null {
  if (/ is not iterable\b/.test(error.message)) return 'an array';
  const names = getAccessedPath(error, suite);
  const name = names.at(-1);
  if (name === undefined) return null;
  const parentPath = names.slice(0, -1).join('.');
  if (arrayMemberPattern.test(name))
    return parentPath ? `an array in the field ${parentPath}` : 'an array';
  return `an object with the field ${parentPath || name}`;
}

/**
 * Returns the properties that the suite accessed, without its own variable name: `actions.kill.map`
 * becomes kill, map.
 */
function getAccessedPath({ message, stack }: Error, suite: string): string[] {
  const [, called] = /([\w$.]+) is not a function/.exec(message) ?? [];
  if (called) return called.split('.').slice(1);
  const [, read] = /^Cannot read properties of \w+ \(reading '(.+)'\)$/.exec(message) ?? [];
  if (!read) return [];
  const before = readSourceBefore(stack, suite);
  const [, chain = ''] = /[\w$]+((?:\??\.[\w$]+)*)\??\.$/.exec(before.slice(-200)) ?? [];
  return [...chain.split(/\??\./).filter(Boolean), read];
}

/** Returns the last few lines of the suite's code, up to the position at which it threw. */
export function readSourceBefore(stack: string | undefined, suite: string): string {
  const [, line, column] = /suite\.test\.js:(\d+):(\d+)/.exec(stack ?? '') ?? [];
  const lines = suite.split('\n', Number(line)).slice(-maxStatementLines);
  const last = lines.pop()?.slice(0, Number(column) - 1) ?? '';
  return [...lines, last].join('\n');
}

const maxStatementLines = 12;
