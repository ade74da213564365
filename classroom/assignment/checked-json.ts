import { closest, distance } from 'fastest-levenshtein';
import * as v from 'valibot';
import { ClassInputError } from './class-input-error.ts';

type Issue = v.BaseIssue<unknown>;

/** What is read here of a schema of any kind. */
interface Shape {
  readonly type: string;
  readonly wrapped?: Shape;
  readonly entries?: Readonly<Record<string, Shape>>;
  readonly item?: Shape;
  readonly value?: Shape;
  readonly options?: readonly unknown[];
  readonly pipe?: readonly { readonly type: string; readonly requirement?: unknown }[];
}

/** Reads a JSON file that a teacher wrote. Throws ClassInputError with the field, its value, and what can be written there. */
export function readCheckedJson<S extends v.GenericSchema>(
  schema: S,
  text: string,
  path: string,
): v.InferOutput<S> {
  // Windows' Notepad puts a byte-order mark first, which JSON does not know.
  const result = v.safeParse(schema, parseJson(text.replace(/^\uFEFF/, ''), path));
  if (result.success) return result.output;
  // A misspelled field also makes the right one missing.
  const issue = result.issues.find(isUnknownField) ?? result.issues[0];
  const [problem, fix] = explain(schema as Shape, issue, []);
  throw new ClassInputError(`${path}: ${problem}.`, fix);
}

/** A question for the known name that a misspelled one is near to; empty where there is none. */
export function askMeant(name: string, known: readonly string[]): string {
  if (known.length === 0) return '';
  const near = known.find((one) => one.endsWith(`/${name}`)) ?? closest(name, known);
  const isNear = near.includes(name) || distance(name, near) <= Math.max(2, near.length / 4);
  return isNear ? `Did you mean "${near}"? ` : '';
}

function parseJson(text: string, path: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    const lines = text
      .slice(0, findMistake(text) + 1)
      .trimEnd()
      .split('\n');
    const line = text.split('\n')[lines.length - 1]!.trim().slice(0, 100);
    throw new ClassInputError(
      `${path}: invalid JSON. ${line ? `The error is on or just before line ${lines.length}: ${line}` : 'The file is empty.'}`,
      'Put keys and strings in straight double quotes ("), separate entries with commas (none after the last one), and close every bracket. JSON doesn\'t allow comments.',
    );
  }
}

/** Node names the place of only some mistakes. So this finds the longest beginning that has none, but for its early end. */
function findMistake(text: string): number {
  let [good, bad] = [0, text.length + 1];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (beginsJson(text.slice(0, middle))) good = middle;
    else bad = middle;
  }
  return good;
}

function beginsJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch (error) {
    return new RegExp(`end of JSON|position ${text.length}\\b`).test((error as Error).message);
  }
}

function explain(root: Shape, issue: Issue, above: readonly string[]): [string, fix: string] {
  const keys = [...above, ...(issue.path ?? []).map(({ key }) => String(key))];
  // Of several forms, the one that the teacher began has its mistake further inside.
  const inner = issue.issues?.find(({ path }) => path);
  if (inner) return explain(root, inner, keys);
  const holder = issue.path?.at(-1)?.input;
  // The validator takes a list for an object with the fields 0, 1 and so on.
  if (Array.isArray(holder) && shapeAt(root, keys.slice(0, -1))?.entries)
    return tellValue(root, keys.slice(0, -1), holder);
  const field = nameField(keys);
  if (isUnknownField(issue)) {
    const known = Object.keys(shapeAt(root, keys.slice(0, -1))?.entries ?? {});
    const fix = `${askMeant(keys.at(-1)!, known)}Valid fields: ${known.join(', ')}.`;
    return [`${field} is not a known field`, fix];
  }
  if (issue.input === undefined)
    return [`${field} is missing`, `Set it to ${describe(shapeAt(root, keys))}.`];
  return tellValue(root, keys, issue.input, hasOwnWords(issue) ? issue.message : undefined);
}

function tellValue(
  root: Shape,
  keys: readonly string[],
  value: unknown,
  fix = `use ${describe(shapeAt(root, keys))}`,
): [string, fix: string] {
  const shown = JSON.stringify(value).replace(/(?<=^.{60}).+/, '…');
  return [
    `${nameField(keys)} is ${shown}`,
    `${fix[0]!.toUpperCase()}${fix.slice(1).replace(/\.?$/, '.')}`,
  ];
}

function isUnknownField({ expected }: Issue): boolean {
  return expected === 'never';
}

/** The validator's own messages all begin alike. */
function hasOwnWords({ message }: Issue): boolean {
  return !message.startsWith('Invalid ');
}

/** `late.percentPerDay`, `entry 2 of excused` */
function nameField(keys: readonly string[]): string {
  const last = keys.at(-1);
  if (last === undefined) return 'the whole file';
  return /^\d+$/.test(last)
    ? `entry ${Number(last) + 1} of ${nameField(keys.slice(0, -1))}`
    : keys.join('.');
}

function shapeAt(shape: Shape | undefined, keys: readonly string[]): Shape | undefined {
  if (shape?.wrapped) return shapeAt(shape.wrapped, keys);
  const [key, ...rest] = keys;
  if (shape === undefined || key === undefined) return shape;
  if (shape.type !== 'union')
    return shapeAt(shape.entries?.[key] ?? shape.item ?? shape.value, rest);
  const forms = shape.options as readonly Shape[];
  return shapeAt(
    forms.find(({ item }) => Boolean(item) === /^\d+$/.test(key)),
    keys,
  );
}

/** What a schema takes, in words. */
function describe(shape: Shape | undefined): string {
  const limit = (type: string) => shape?.pipe?.find((step) => step.type === type)?.requirement;
  if (shape?.type === 'number')
    return `a number${describeRange(limit('min_value'), limit('max_value'))}, without quotes`;
  if (shape?.type === 'string')
    return `a ${limit('min_length') ? 'non-empty ' : ''}string in double quotes`;
  if (shape?.type === 'boolean') return 'true or false, without quotes';
  if (shape?.type === 'picklist') return shape.options!.map((one) => `"${one}"`).join(' or ');
  if (shape?.item) return `a list in [ ] where each entry is ${describe(shape.item)}`;
  if (shape?.entries)
    return `an object in { } with these fields: ${Object.keys(shape.entries).join(', ')}`;
  return 'a value as described in docs/teaching.md';
}

function describeRange(least: unknown, most: unknown): string {
  if (least === undefined) return most === undefined ? '' : ` of at most ${most}`;
  return most === undefined ? ` of ${least} or more` : ` from ${least} to ${most}`;
}
