import { Opaque } from '../boundary/decode.ts';
import { getRemoteHandle } from '../boundary/remote.ts';

const simpleKey = /^[A-Za-z_$][\w$]*$/;
const maxDepth = 12;
/** Extra characters for the brackets and notes that close a truncated value. */
const slackChars = 40;

export interface PrintOptions {
  /** Longer lines are wrapped. By default, everything is on one line. */
  readonly width?: number;
  /** The approximate number of characters after which the output is truncated. */
  readonly limit?: number;
  /**
   * The value that this one is compared with. Keys follow its order, and a key that is undefined in
   * one and missing in the other is omitted.
   */
  readonly comparedWith?: unknown;
}

/**
 * Prints a value as it would be written in TypeScript. The time it takes is bounded by `limit`,
 * however large the value is.
 */
export function printValue(
  value: unknown,
  { width = Number.POSITIVE_INFINITY, limit = 4000, comparedWith }: PrintOptions = {},
): string {
  const printed = new Printer(width, limit).print(value, 0, 0, comparedWith);
  const maxChars = limit + slackChars;
  return printed.length <= maxChars ? printed : `${printed.slice(0, maxChars)}... (cut)`;
}

/** Formats a property key, quoting it if necessary. */
export function formatKey(key: string): string {
  return simpleKey.test(key) && key.length < 100 ? key : JSON.stringify(key.slice(0, 200));
}

class Printer {
  constructor(
    private readonly width: number,
    private charsLeft: number,
  ) {}

  print(value: unknown, indent: number, depth: number, comparedWith?: unknown): string {
    if (typeof value === 'object' && value !== null)
      return depth > maxDepth ? '...' : this.printObject(value, indent, depth + 1, comparedWith);
    const printed = typeof value === 'string' ? this.printString(value) : printScalar(value);
    this.charsLeft -= printed.length;
    return printed;
  }

  private printString(text: string): string {
    const shown = Math.max(this.charsLeft, 20);
    if (text.length <= shown) return JSON.stringify(text);
    return `${JSON.stringify(text.slice(0, shown))}... (${text.length} characters)`;
  }

  private printObject(value: object, indent: number, depth: number, comparedWith: unknown): string {
    const special = printSpecialObject(value);
    if (special !== null) {
      this.charsLeft -= special.length;
      return special;
    }
    const inner = (item: unknown, other?: unknown) => this.print(item, indent + 2, depth, other);
    if (Array.isArray(value)) {
      const others: readonly unknown[] = Array.isArray(comparedWith) ? comparedWith : [];
      const item = ([i, each]: [number, unknown]) => inner(each, others[i]);
      return this.printBracketed('', '[]', value.entries(), item, indent);
    }
    if (value instanceof Set)
      return this.printBracketed('Set ', '{}', value, (item) => inner(item), indent);
    if (value instanceof Map) {
      const entry = ([key, item]: [unknown, unknown]) => `${inner(key)} => ${inner(item)}`;
      return this.printBracketed('Map ', '{}', value, entry, indent);
    }
    const fields = isRecord(comparedWith) ? comparedWith : {};
    const property = ([key, item]: [string, unknown]) =>
      `${this.printKey(key)}: ${inner(item, fields[key])}`;
    const isAligned = isRecord(comparedWith) && printMatcher(comparedWith) === null;
    const entries = isAligned ? alignEntries(value, comparedWith) : Object.entries(value);
    return this.printBracketed('', '{}', entries, property, indent);
  }

  private printKey(key: string): string {
    const printed = simpleKey.test(key) && key.length < 100 ? key : this.printString(key);
    this.charsLeft -= printed.length;
    return printed;
  }

  /** Prints items between brackets, on one line if they fit. Items beyond the limit are omitted. */
  private printBracketed<T>(
    name: string,
    [open, close]: string,
    values: Iterable<T>,
    print: (value: T) => string,
    indent: number,
  ): string {
    const items = this.printItems(values, print);
    if (items.length === 0) return `${name}${open}${close}`;
    const pad = open === '{' ? ' ' : '';
    const line = `${name}${open}${pad}${items.join(', ')}${pad}${close}`;
    if (indent + line.length <= this.width && !line.includes('\n')) return line;
    const margin = ' '.repeat(indent + 2);
    const lines = items.map((item) => `${margin}${item},`).join('\n');
    return `${name}${open}\n${lines}\n${' '.repeat(indent)}${close}`;
  }

  private printItems<T>(values: Iterable<T>, print: (value: T) => string): string[] {
    const items: string[] = [];
    for (const value of values) {
      if (this.charsLeft <= 0) return [...items, '...'];
      items.push(print(value));
      this.charsLeft -= 2;
    }
    return items;
  }
}

type Fields = Readonly<Record<string, unknown>>;

/** Returns whether a value is an object other than an array. */
export function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * Returns a value's entries in the key order of `other`, omitting those that are undefined in both.
 */
function alignEntries(value: object, other: Fields): [string, unknown][] {
  const record = value as Fields;
  const first = Object.keys(other).filter((key) => Object.hasOwn(record, key));
  return [...new Set([...first, ...Object.keys(record)])]
    .filter((key) => record[key] !== undefined || other[key] !== undefined)
    .map((key) => [key, record[key]]);
}

/** Prints a primitive or a function. */
export function printScalar(value: unknown): string {
  switch (typeof value) {
    case 'bigint':
      return `${value}n`;
    case 'number':
      return Object.is(value, -0) ? '-0' : String(value);
    case 'function':
      return value.name ? `function ${value.name}` : 'a function';
    default:
      return String(value);
  }
}

/**
 * Prints an object that isn't shown field by field, such as an Error or a Date. Returns null for
 * other objects.
 */
export function printSpecialObject(value: object): string | null {
  const label = getRemoteHandle(value)?.label;
  if (label !== undefined) return label;
  if (value instanceof Opaque)
    return value.what === 'a Promise' ? "a Promise (don't use async or await here)" : value.what;
  if (value instanceof Error) return `${value.name}: ${value.message}`;
  if (value instanceof Date)
    return `Date ${Number.isNaN(value.getTime()) ? 'Invalid' : value.toISOString()}`;
  if (value instanceof RegExp) return String(value);
  if (value instanceof Uint8Array)
    return `bytes ${Buffer.from(value.subarray(0, 1000)).toString('hex')}`;
  return printMatcher(value);
}

const matcherPhrases: Readonly<Record<string, string>> = {
  ArrayContaining: 'a list that contains all of',
  ObjectContaining: 'an object with',
  StringContaining: 'a string that contains',
  StringMatching: 'a string that matches',
};

/**
 * Prints one of vitest's asymmetric matchers, such as expect.any(Number). Returns null for anything
 * else, including a learner's lookalike.
 */
function printMatcher(value: object): string | null {
  if (!('asymmetricMatch' in value) || typeof value.asymmetricMatch !== 'function') return null;
  const { sample } = value as { sample?: unknown };
  if (String(value) === 'Any') return `any ${(sample as () => void).name.toLowerCase()}`;
  if (String(value) === 'StringMatching' && String(sample) === String(/\S/)) return 'any text';
  const phrase = matcherPhrases[String(value)];
  if (phrase) return `${phrase} ${printValue(sample)}`;
  const described = (value as { toAsymmetricMatcher?: () => string }).toAsymmetricMatcher?.();
  return described ?? String(value);
}

/** Parses a JSON object or array. Returns undefined for any other string. */
export function tryParseJson(text: string): object | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  try {
    return JSON.parse(text) as object;
  } catch {
    return undefined;
  }
}
