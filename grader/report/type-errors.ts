import { t } from '../../text/messages.ts';
import type { Difference, ResultRecord } from '../verdict/record.ts';
import { type Failure, getSymptoms, type Symptoms } from '../verdict/symptoms.ts';

/** A diagnostic from the type checker. */
export type TypeDiagnostic = NonNullable<ResultRecord['typeErrors']>[number];

/**
 * Returns the type error that caused a failure, if there's evidence for one. Most type errors are
 * also there when every test passes, so being near the failure isn't enough.
 */
export function findLikelyTypeError(
  test: Failure,
  typeErrors: ResultRecord['typeErrors'],
): TypeDiagnostic | undefined {
  const symptoms = getSymptoms(test);
  return [explainsError, namesWrongValue, breaksCalledFunction]
    .map((holds) => typeErrors?.find((error) => holds(error, symptoms)))
    .find(Boolean);
}

/** Pairs errors at run time with the type errors that predict them. */
const predictions: readonly (readonly [thrown: RegExp, predicted: RegExp])[] = [
  [/not a function/, /^TS(2349|2722|6234):/],
  [/not iterable/, /^TS(2488|2461):/],
  [/constructor/i, /^TS(2348|2351):/],
  [/constant variable|to const/, /^TS2588:/],
  [/before initialization/, /^TS244[89]:/],
  [/only a getter|read.?only/, /^TS254[02]:/],
  [/, but it must be /, /^TS(2345|2554|2559):(?!.*\| undefined' is not)/],
  [/ is undefined, but it must be /, /undefined' is not assignable/],
  [/BigInt/, /'bigint'/],
  [/convert undefined or null/, /^TS2769:|undefined' is not assignable/],
];

/** Returns whether a type error is on the line that threw, and is about the same thing. */
function explainsError(diagnostic: TypeDiagnostic, { at, code, error }: Symptoms): boolean {
  const { message } = diagnostic;
  const offset = at?.file === diagnostic.at.file ? diagnostic.at.line - at.line : -1;
  const isAtThrow = offset >= 0 && offset < code.split('\n').length;
  const name = /'(.+?)'/.exec(message)?.[1] ?? '';
  const missing = /([\w$]+) is not (?:defined|a function)/.exec(error)?.[1];
  // An error that the suite caught has no location, but it still has the name.
  if (
    name === missing &&
    /^TS(1361|2304|2339|255[012]|266[23]|2693|2724|2305|18004):/.test(message)
  )
    return isAtThrow || !at || /exported member/.test(message);
  if (!isAtThrow || !error) return false;
  if (explainsUndefined(message, name, code, error)) return true;
  return predictions.some(([thrown, predicted]) => thrown.test(error) && predicted.test(message));
}

/** Returns whether the value that a type error names is the one that turned out to be missing. */
function explainsUndefined(message: string, name: string, code: string, error: string): boolean {
  if (!/ is possibly | does not exist on | before being assigned/.test(message)) return false;
  const field = /\((?:reading|setting) '(.+?)'\)/.exec(error)?.[1];
  if (!field)
    return error.includes(`${name} is not iterable`) || error.includes(`${name} is undefined`);
  const subject = message.includes(': Object is') ? '' : name;
  const access = code.replace(/[?!]\./g, '.');
  return access.includes(access.includes(`.${field}`) ? `${subject}.${field}` : `${subject}[`);
}

/** Returns whether a type error describes the very field or value that the test found wrong. */
function namesWrongValue(diagnostic: TypeDiagnostic, symptoms: Symptoms): boolean {
  const isInLastCall = !!diagnostic.within && diagnostic.within === symptoms.called.at(-1);
  return (
    comparesWithTypo(diagnostic, symptoms) ||
    symptoms.differences.some((difference) =>
      describesDifference(diagnostic, difference, isInLastCall),
    )
  );
}

function describesDifference(
  { message, code = '', at }: TypeDiagnostic,
  { at: path, expected, received }: Difference,
  isInLastCall: boolean,
): boolean {
  const field = /\w*$/.exec(path)![0];
  const word = /^(?:[\w#]+\.)*(\w*)/.exec(code.slice(at.column - 1))![1];
  const missing = /Property '(\w+)' is missing|missing the following properties .*: (.*)/.exec(
    message,
  );
  // An object that's stored first may get the rest of its fields later.
  if (missing)
    return (
      received === null &&
      !/^\s*(const|let|var) /.test(code) &&
      (missing[1] ?? missing[2]!).split(', ').includes(field)
    );
  if (/^TS(2353|2561):/.test(message)) return expected === null && word === field;
  if (/^TS(2355|2366):/.test(message))
    return isInLastCall && path === '' && received === 'undefined';
  if (/ is possibly 'undefined'/.test(message))
    return received === 'NaN' && field !== '' && code.includes(` ${field}: `);
  if (
    expected &&
    received?.startsWith('"') &&
    isMisspelling(received, expected) &&
    message.includes(received)
  )
    return true;
  const [, actual, declared] =
    /^TS2322: Type '(.*)' is not assignable to type '(.*)'/.exec(message) ?? [];
  const isSameValue =
    path === '' ? isInLastCall && word === 'return' : field !== '' && word === field;
  if (!actual || !declared || !isSameValue || expected === null) return false;
  const value = received ?? 'undefined';
  if (actual === value) return true;
  const kind = getKind(value);
  const hasKind = (type: string) => type.split(' | ').map(getKind).includes(kind);
  return kind !== getKind(expected) && hasKind(actual) && !hasKind(declared);
}

/** Classifies a printed value or a type, roughly as `typeof` would. */
function getKind(text: string): string {
  if (/^\[|\[\]$/.test(text)) return 'array';
  if (/^["']/.test(text)) return 'string';
  if (/^(-?\d|NaN|-?Infinity)/.test(text)) return 'number';
  if (/^(true|false)$/.test(text)) return 'boolean';
  return /^[a-z]+$/.test(text) ? text : 'object';
}

/** Detects a comparison with a string that can't occur, when the failure shows its right spelling. */
function comparesWithTypo(
  { message, code = '' }: TypeDiagnostic,
  { calls, expected }: Symptoms,
): boolean {
  const written = /^TS(?:2367: .* and|2678: Type) '"(\w+)"'/.exec(message)?.[1];
  if (!written) return false;

  const shown = `${calls} ${expected}`.match(/(?<=")\w+/g) ?? [];
  return shown.some((word) => !code.includes(word) && isMisspelling(written, word));
}

/** Allows for the wrong case, and for swapped or doubled letters. */
function isMisspelling(written: string, word: string): boolean {
  const simplify = (text: string) => [...new Set(text.toLowerCase())].sort().join('');
  return /[a-z]{3}/i.test(word) && simplify(written) === simplify(word);
}

/** Returns whether the test ran into a bug such as a misspelled property or a missing argument. */
function breaksCalledFunction(
  { affects }: TypeDiagnostic,
  { called, hasOwnCause }: Symptoms,
): boolean {
  return !hasOwnCause && called.some((name) => affects?.includes(name));
}

/**
 * Formats a type error without its TS code, which means nothing to a learner:
 * `line 48: Property 'x' does not exist`.
 */
export function formatTypeError({ at, message }: TypeDiagnostic): string {
  return t('line {line}: {message}', { line: at.line, message: message.replace(/^TS\d+: /, '') });
}
