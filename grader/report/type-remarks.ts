import type { ResultRecord, TestResult } from '../verdict/record.ts';

/** One thing that the type checker says of a file. */
export type TypeRemark = NonNullable<ResultRecord['typeErrors']>[number];

type Failure = Pick<TestResult, 'at' | 'code' | 'did' | 'message'>;

/** A name that does not exist, or a call with wrong arguments: such code seldom does what it should. */
const wrongName = /^TS(?:2304|2339|2345|2349|2353|2367|2551|2552|2554|2555|2561|2678|2769):/;
const mayBeMissing = / is possibly |\| (?:undefined|null)' is not assignable /;
const harmless = / implicitly has | is declared but | is of type 'unknown'/;

/** Of what the type checker says, the one thing that is most likely the cause of this failure; nothing if all is harmless. */
export function likelyTypeError(
  test: Failure,
  typeErrors: ResultRecord['typeErrors'],
): TypeRemark | undefined {
  const weighed = (typeErrors ?? []).map((error) => ({ error, weight: weigh(error, test) }));
  return weighed.filter(({ weight }) => weight > 0).sort((a, b) => b.weight - a.weight)[0]?.error;
}

/** The line of the throw counts most, then the function that was called, and in each place the kind of error. */
function weigh(error: TypeRemark, test: Failure): number {
  const isThere = isAtThrow(error, test);
  if (harmless.test(error.message)) return 0;
  if (mayBeMissing.test(error.message))
    return isThere && /\b(?:undefined|null)\b/.test(test.message) ? 3.5 : 0;
  const place = isThere ? 4 : isInCalled(error, test) ? 2 : 0;
  return place + (wrongName.test(error.message) ? 2 : 1);
}

/** Is it about the line, or the call, in which the test failed? */
function isAtThrow(error: TypeRemark, { at, code = '' }: Failure): boolean {
  if (error.at.file !== at?.file) return false;
  return error.at.line >= at.line && error.at.line < at.line + code.split('\n').length;
}

function isInCalled({ within }: TypeRemark, { did }: Failure): boolean {
  const lastCall = did.findLast((call) => /^\S*\(/.test(call));
  return within !== undefined && lastCall?.split('(')[0]?.split('.').at(-1) === within;
}

/** `line 48: Property 'x' does not exist`: the number of the error says nothing to a learner. */
export function tellTypeError({ at, message }: TypeRemark): string {
  return `line ${at.line}: ${message.replace(/^TS\d+: /, '')}`;
}
