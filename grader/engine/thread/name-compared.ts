import { isDeepStrictEqual } from 'node:util';
import { hasReturned, type LoggedCall, readAsJson } from '../../boundary/logged-call.ts';
import { readData } from '../../boundary/omit-calls.ts';
import { Tag } from '../../boundary/wire.ts';

/**
 * Says what an assertion compared, such as "the result of store.range", if `subject` is the whole
 * result of a logged call. Returns undefined when in doubt. `readSource` returns the suite's code
 * up to the failed matcher. If the suite has `described` its calls, they must mention this one, which
 * could otherwise be a call to the suite's own harness.
 */
export function nameCompared(
  subject: unknown,
  calls: readonly LoggedCall[],
  readSource: () => string,
  described?: readonly string[],
): string | undefined {
  const isObject = typeof subject === 'object' && subject !== null;
  const call = calls.findLast((each) =>
    isObject ? hasReturned(each, subject) : each.by === 'test',
  );
  if (!call || !isResultEqual(call, subject)) return undefined;
  const name = call.label.split('.').at(-1)!;
  if (described?.every((line) => !line.includes(name))) return undefined;
  // A count or flag of the suite's own can equal the last result by chance.
  const isCertain =
    isObject ||
    calls.every((each) => each.label === call.label && isPureCall(each)) ||
    isPassedDirectly(name, readSource());
  return isCertain ? `the ${call.args ? 'result' : 'value'} of ${call.label}` : undefined;
}

/** Compares with the result as it arrived, since the suite may have sorted it in place. */
function isResultEqual({ outcome }: LoggedCall, subject: unknown): boolean {
  try {
    const result = outcome?.();
    return !!result && 'value' in result && isDeepStrictEqual(readData(result.value), subject);
  } catch {
    return false;
  }
}

/** Returns whether a function's primitive result is all that the suite could observe of a call. */
function isPureCall({ label, args, returned }: LoggedCall): boolean {
  const isPrimitive = returned !== undefined && typeof returned !== 'object';
  return isPrimitive && /^\w+$/.test(label) && !referencePattern.test(readAsJson(args));
}

const referencePattern = new RegExp(
  String.raw`\["\\u0000",(${Tag.senderRef}|${Tag.receiverRef}|${Tag.object}),`,
);

/** Returns whether the last `expect` in the code reads like `expect(store.range(...))`. */
function isPassedDirectly(name: string, source: string): boolean {
  const [, ...assertions] = source.replace(/\(0, ?([\w$.]+)\)/g, '$1').split(/\bexpect\d*\(/);
  let outline = '';
  let depth = 0;
  for (const char of assertions.at(-1)?.replace(/(["'`])(?:\\.|(?!\1)[^\\])*\1/g, '') ?? '') {
    if (depth === 0 && ',)'.includes(char)) break;
    if ('([{'.includes(char)) depth += 1;
    else if (')]}'.includes(char)) depth -= 1;
    else if (depth === 0) outline += char;
  }
  return /^(?:new )?(?:[\w$]+\.)*([\w$]+)$/.exec(outline.trim())?.[1] === name;
}
