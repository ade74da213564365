import { closest, distance } from 'fastest-levenshtein';
import * as v from 'valibot';
import { ClassInputError } from '../common/class-input-error.ts';

type Issue = v.BaseIssue<unknown>;

/** The parts of a Valibot schema that are needed to describe it in an error message. */
interface SchemaNode {
  readonly type: string;
  readonly wrapped?: SchemaNode;
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  readonly item?: SchemaNode;
  readonly value?: SchemaNode;
  readonly options?: readonly unknown[];
  readonly pipe?: readonly { readonly type: string; readonly requirement?: unknown }[];
}

/**
 * Parses and validates a JSON file written by a teacher. Throws a ClassInputError that names the
 * field, its value and the valid values.
 */
export function parseValidatedJson<S extends v.GenericSchema>(
  schema: S,
  text: string,
  path: string,
): v.InferOutput<S> {
  const result = v.safeParse(schema, parseJson(text, path));
  if (result.success) return result.output;
  // Report a misspelled field first, because it also causes a "missing field" issue.
  const issue = result.issues.find(isUnknownField) ?? result.issues[0];
  const [problem, fix] = describeIssue(schema as SchemaNode, issue, []);
  throw new ClassInputError(`${path}: ${problem}.`, fix);
}

/**
 * Returns a "Did you mean" hint for a misspelled name, or an empty string if no known name is
 * close.
 */
export function formatDidYouMean(name: string, known: readonly string[]): string {
  if (known.length === 0) return '';
  const suggestion =
    known.find((candidate) => candidate.endsWith(`/${name}`)) ?? closest(name, known);
  const isClose =
    suggestion.includes(name) || distance(name, suggestion) <= Math.max(2, suggestion.length / 4);
  return isClose ? `Did you mean "${suggestion}"? ` : '';
}

function parseJson(text: string, path: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    const lines = text
      .slice(0, findErrorOffset(text) + 1)
      .trimEnd()
      .split('\n');
    const line = text.split('\n')[lines.length - 1]!.trim().slice(0, 100);
    throw new ClassInputError(
      `${path}: invalid JSON. ${line ? `The error is on or just before line ${lines.length}: ${line}` : 'The file is empty.'}`,
      'Put keys and strings in straight double quotes ("), separate entries with commas (none after the last one), and close every bracket. JSON doesn\'t allow comments.',
    );
  }
}

/**
 * Finds the offset of a syntax error, because Node only reports it for some errors. Does a binary
 * search for the longest prefix that is valid apart from being incomplete.
 */
function findErrorOffset(text: string): number {
  let good = 0;
  let bad = text.length + 1;
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (isJsonPrefix(text.slice(0, middle))) good = middle;
    else bad = middle;
  }
  return good;
}

function isJsonPrefix(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch (error) {
    return new RegExp(`end of JSON|position ${text.length}\\b`).test((error as Error).message);
  }
}

function describeIssue(
  root: SchemaNode,
  issue: Issue,
  parentKeys: readonly string[],
): [string, fix: string] {
  const keys = [...parentKeys, ...(issue.path ?? []).map(({ key }) => String(key))];
  // For a union, the variant that the teacher meant is the one with a nested issue.
  const inner = issue.issues?.find(({ path }) => path);
  if (inner) return describeIssue(root, inner, keys);
  const parent = issue.path?.at(-1)?.input;
  // Valibot treats an array as an object with the keys 0, 1 and so on.
  if (Array.isArray(parent) && getSchemaAt(root, keys.slice(0, -1))?.entries)
    return describeInvalidValue(root, keys.slice(0, -1), parent);
  const field = formatFieldPath(keys);
  if (isUnknownField(issue)) {
    const known = Object.keys(getSchemaAt(root, keys.slice(0, -1))?.entries ?? {});
    const fix = `${formatDidYouMean(keys.at(-1)!, known)}Valid fields: ${known.join(', ')}.`;
    return [`${field} is not a known field`, fix];
  }
  if (issue.input === undefined)
    return [`${field} is missing`, `Set it to ${describeSchema(getSchemaAt(root, keys))}.`];
  return describeInvalidValue(
    root,
    keys,
    issue.input,
    hasCustomMessage(issue) ? issue.message : undefined,
  );
}

function describeInvalidValue(
  root: SchemaNode,
  keys: readonly string[],
  value: unknown,
  fix = `use ${describeSchema(getSchemaAt(root, keys))}`,
): [string, fix: string] {
  const formatted = JSON.stringify(value).replace(/(?<=^.{60}).+/, '…');
  return [
    `${formatFieldPath(keys)} is ${formatted}`,
    `${fix[0]!.toUpperCase()}${fix.slice(1).replace(/\.?$/, '.')}`,
  ];
}

function isUnknownField({ expected }: Issue): boolean {
  return expected === 'never';
}

/** Detects a custom message. Valibot's default messages all start with "Invalid". */
function hasCustomMessage({ message }: Issue): boolean {
  return !message.startsWith('Invalid ');
}

/** Formats a field path, such as `late.percentPerDay` or `entry 2 of excused`. */
function formatFieldPath(keys: readonly string[]): string {
  const last = keys.at(-1);
  if (last === undefined) return 'the whole file';
  return /^\d+$/.test(last)
    ? `entry ${Number(last) + 1} of ${formatFieldPath(keys.slice(0, -1))}`
    : keys.join('.');
}

function getSchemaAt(
  node: SchemaNode | undefined,
  keys: readonly string[],
): SchemaNode | undefined {
  if (node?.wrapped) return getSchemaAt(node.wrapped, keys);
  const [key, ...rest] = keys;
  if (node === undefined || key === undefined) return node;
  if (node.type !== 'union')
    return getSchemaAt(node.entries?.[key] ?? node.item ?? node.value, rest);
  const variants = node.options as readonly SchemaNode[];
  return getSchemaAt(
    variants.find(({ item }) => Boolean(item) === /^\d+$/.test(key)),
    keys,
  );
}

/** Describes the values that a schema accepts. */
function describeSchema(node: SchemaNode | undefined): string {
  const limit = (type: string) => node?.pipe?.find((step) => step.type === type)?.requirement;
  if (node?.type === 'number')
    return `a number${describeRange(limit('min_value'), limit('max_value'))}, without quotes`;
  if (node?.type === 'string')
    return `a ${limit('min_length') ? 'non-empty ' : ''}string in double quotes`;
  if (node?.type === 'picklist') return node.options!.map((option) => `"${option}"`).join(' or ');
  if (node?.item) return `a list in [ ] where each entry is ${describeSchema(node.item)}`;
  if (node?.entries)
    return `an object in { } with these fields: ${Object.keys(node.entries).join(', ')}`;
  return 'a value as described in docs/plan.md';
}

function describeRange(min: unknown, max: unknown): string {
  if (min === undefined) return '';
  return max === undefined ? ` of ${min} or more` : ` from ${min} to ${max}`;
}
