// Runtime versions of the type checker's argument errors, for learners whose editors don't show types. A shape rejects only
// what can't work: extra fields are fine, and so is `'5'` for a number.

/** The invalid part of a value. */
interface Issue {
  /** Its path within the argument, such as `.compare[0].target`. */
  readonly path: string;
  readonly value: unknown;
  readonly expected: string;
  /** The example of the nearest enclosing shape that has one. */
  readonly example?: string | undefined;
}

/** Returns the first problem with a value, or undefined if it's valid. */
export type Shape = (value: unknown) => Issue | undefined;

/** Accepts values that pass `test`. `expected` completes "it must be". */
export function shape(expected: string, test: (value: unknown) => boolean): Shape {
  return (value) => (test(value) ? undefined : { path: '', value, expected });
}

export const text: Shape = shape('a string', (value) => typeof value === 'string');

export const numeric: Shape = shape(
  'a number',
  (value) => typeof value === 'number' || !Number.isNaN(Number(value)),
);

export const callable: Shape = shape('a function', (value) => typeof value === 'function');

export const anyObject: Shape = shape('an object', isRecord);

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function oneOf(...values: readonly string[]): Shape {
  const expected = `one of ${values.map((word) => `'${word}'`).join(', ')}`;
  return shape(expected, (value) => values.includes(value as string));
}

export function optional(present: Shape): Shape {
  return (value) => (value === undefined || value === null ? undefined : present(value));
}

/** Accepts an array of `item`. Other iterables pass unchecked, because iterating might consume them. */
export function listOf(item: Shape): Shape {
  const list = shape('an array', (value) => isRecord(value) && Symbol.iterator in value);
  return (value) => {
    if (!Array.isArray(value)) return list(value);
    for (let index = 0; index < value.length; index++) {
      const issue = item(value[index]);
      if (issue) return { ...issue, path: `[${index}]${issue.path}` };
    }
    return undefined;
  };
}

/** Accepts an object with at least these fields. `example` is the code of a valid value. */
export function fields(example: string, shapes: Readonly<Record<string, Shape>>): Shape {
  const entries = Object.entries(shapes);
  return (value) => {
    if (!isRecord(value)) return { path: '', value, expected: 'an object', example };
    for (const [name, field] of entries) {
      const issue = field(value[name]);
      if (issue) return { example, ...issue, path: `.${name}${issue.path}` };
    }
    return undefined;
  };
}

/** Accepts one of several shapes, selected by the `tag` field. */
export function variants(
  example: string,
  tag: string,
  shapes: Readonly<Record<string, Shape>>,
): Shape {
  const tagged = fields(example, { [tag]: oneOf(...Object.keys(shapes)) });
  return (value) => tagged(value) ?? shapes[(value as Record<string, string>)[tag]!]!(value);
}

/** Accepts an object whose fields are all optional, but not one that has only unknown fields. */
export function someOf(example: string, ...names: readonly string[]): Shape {
  const expected = `an object with ${names.join(' or ')}`;
  const isValid = (value: unknown) =>
    isRecord(value) && (names.some((name) => name in value) || Object.keys(value).length === 0);
  return (value) => (isValid(value) ? undefined : { path: '', value, expected, example });
}

/** Throws TypeError for a malformed argument, with its name, value and expected shape. */
export type ArgumentCheck = (...args: readonly unknown[]) => void;

/** Returns a check for a call's arguments, in the order of `parameters`. A trailing `?` marks one as optional. */
export function signature(
  call: string,
  parameters: Readonly<Record<string, Shape>>,
): ArgumentCheck {
  const names = Object.keys(parameters);
  const shapes = Object.values(parameters);
  const head = `${call}(${names.join(', ')})`;
  return (...args) => {
    for (let index = 0; index < names.length; index++) {
      const name = names[index]!;
      const isOptional = name.endsWith('?');
      if (isOptional && (args[index] === undefined || args[index] === null)) continue;
      if (index >= args.length)
        throw new TypeError(
          `${head}: the argument ${name} is missing. You passed ${formatValue(args)}.`,
        );
      const issue = shapes[index]!(args[index]);
      if (issue) throw new TypeError(`${head}: ${formatIssue(name.replace('?', ''), issue)}`);
    }
  };
}

function formatIssue(name: string, { path, value, expected, example }: Issue): string {
  const actual = value === undefined ? 'missing' : formatValue(value);
  return `${name}${path} is ${actual}, but it must be ${expected}.${example ? ` Example: ${example}` : ''}`;
}

const maxValueLength = 80;

function formatValue(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  try {
    const json = JSON.stringify(value) ?? String(value);
    return json.length > maxValueLength ? `${json.slice(0, maxValueLength)}...` : json;
  } catch {
    // The value is circular or contains a bigint.
    return String(value);
  }
}
