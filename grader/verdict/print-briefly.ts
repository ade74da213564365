// Shortens a value for a failure report. It prints the value with smaller and smaller depth limits
// until it fits, but keeps the highlights, which are what the failure is about. Kubernetes API
// objects are flattened under a title such as `Pod shop/web`.
import { isDeepStrictEqual } from 'node:util';
import { findDistinctItems } from './find-distinct-items.ts';
import { formatKey, printScalar, printSpecialObject, tryParseJson } from './print-value.ts';
import { type Field, flattenApiObject, isPlainObject } from './short-form/api-object.ts';
import { compactItems } from './short-form/compact-items.ts';
import { type Doc, printInline, withLabel } from './short-form/doc.ts';

/**
 * The field names and printed values that matter to the reader. They are kept when a value is
 * shortened.
 */
export type Highlights = ReadonlySet<string>;

const noHighlights: Highlights = new Set();
/** The depth limits to try, from most to least detailed. The first attempt shows everything. */
const depthLimits = [Number.POSITIVE_INFINITY, 12, 5, 4, 3, 2, 1];
/** Longer strings are truncated, except in the first attempt. */
const maxStringChars = 60;
/** Matches a long Base64 string. */
const encodedPattern = /^(?=.{0,40}[A-Z])[\w.+=-]{80,}$/;
/** How much of such a string is shown. */
const encodedPrefixChars = 16;
/** A collapsed field path stops growing at this length, so that the line can break after it. */
const maxPathChars = 20;
/** Read this many times more than will be shown, because similar items get merged. */
const readAheadFactor = 4;
/** A list below the depth limit still shows this many items, if they contain highlights. */
const maxHighlightedItems = 2;
const maxSearchedValues = 2000;

interface AbbreviateOptions {
  readonly highlights: Highlights;
  /** The name of the parameter that holds the value. */
  readonly holder?: string;
  /** API object fields to omit, unless they are highlighted. */
  readonly noise?: ReadonlySet<string>;
  /**
   * API objects that were already printed, by title. One that reappears unchanged is shown by its
   * title alone.
   */
  readonly seenObjects?: ReadonlyMap<string, unknown>;
  /** Show only the start of a key or token, which nobody can read anyway. */
  readonly truncateEncoded?: boolean;
  /** Called for each API object in the value. */
  readonly onApiObject?: (title: string, object: object) => void;
}

/**
 * Prints a value on one line of at most `maxChars`. To make it fit, details are omitted, such as
 * array items that resemble the others.
 */
export function printBriefly(value: unknown, maxChars = 120, highlights = noHighlights): string {
  return printInline(abbreviate(value, maxChars, { highlights }));
}

/** Like `printBriefly`, but returns a document that can still be broken into lines. */
export function abbreviate(value: unknown, maxChars: number, options: AbbreviateOptions): Doc {
  const texts: string[] = [];
  for (const depth of depthLimits) {
    const attempt = new Abbreviator(depth, maxChars * readAheadFactor, options);
    const doc = attempt.print(value, 0, options.holder);
    texts.push(printInline(doc));
    if (texts.at(-1)!.length > maxChars || attempt.isFull) continue;
    if (texts.length === 1 || /\w/.test(texts.at(-1)!)) return doc;
    break;
  }
  // Brackets alone tell the reader nothing, so prefer the start of the full text.
  const best = /\w/.test(texts.at(-1)!) ? texts.at(-1)! : texts[0]!;
  return best.length <= maxChars ? best : `${best.slice(0, maxChars - 4)} ...`;
}

class Abbreviator {
  private readonly highlights: Highlights;
  /** The number of API objects that enclose the current value. */
  private apiObjectDepth = 0;

  constructor(
    private readonly depth: number,
    /** The remaining character budget. It bounds how much of a huge value is read. */
    private charsLeft: number,
    private readonly options: AbbreviateOptions,
  ) {
    this.highlights = options.highlights;
  }

  get isFull(): boolean {
    return this.charsLeft < 0;
  }

  print(value: unknown, depth: number, holder = ''): Doc {
    if (this.isFull) return '...';
    if (typeof value === 'string') return this.printString(value, depth);
    if (typeof value !== 'object' || value === null) return this.consume(printScalar(value));
    const special = printSpecialObject(value);
    if (special !== null) return this.consume(special);
    this.charsLeft -= 2;
    if (Array.isArray(value)) return this.printList(value, depth, holder, ['[', ']']);
    if (value instanceof Set) return this.printList([...value], depth, holder, ['Set { ', ' }']);
    if (value instanceof Map) return this.printMap(value, depth);
    return this.printObject(value, depth, holder);
  }

  private consume(text: string): string {
    this.charsLeft -= text.length + 2;
    return text;
  }

  private get showsAll(): boolean {
    return this.depth === Number.POSITIVE_INFINITY;
  }

  /**
   * Prints a string. A long JSON string is printed as the object it encodes, which is shorter and
   * can be abbreviated.
   */
  private printString(text: string, depth: number): Doc {
    const object = text.length > maxStringChars && /^\S/.test(text) && tryParseJson(text);
    if (object) return { open: 'JSON.stringify(', parts: [this.print(object, depth)], close: ')' };
    if (this.options.truncateEncoded && encodedPattern.test(text))
      return this.consume(`${JSON.stringify(text.slice(0, encodedPrefixChars))} ...`);
    if (text.length > maxStringChars && !this.showsAll)
      return this.consume(`${JSON.stringify(text.slice(0, maxStringChars))} ...`);
    const shown = text.slice(0, Math.max(this.charsLeft, 20));
    if (shown.length < text.length) this.charsLeft = -1;
    return this.consume(JSON.stringify(shown));
  }

  private printList(
    items: readonly unknown[],
    depth: number,
    holder: string,
    [open, close]: readonly [string, string],
  ): Doc {
    const isDeep = items.length > 0 && depth >= this.depth;
    if (isDeep && !this.hasFewHighlights(items))
      return `${open}${formatItemCount(items.length)}${close}`;
    const showsEach = !isDeep && (this.showsAll || items.length < 4);
    const distinct = showsEach ? null : findDistinctItems(isDeep ? [] : items);
    const shown: Doc[] = [];
    let omitted = 0;
    const flushOmitted = () => {
      if (omitted > 0) shown.push(`... ${omitted} more ...`);
      omitted = 0;
    };
    for (const [i, item] of items.entries()) {
      if (this.isFull) break;
      if (distinct && !distinct.has(i) && !this.containsHighlight(item)) omitted += 1;
      else {
        flushOmitted();
        shown.push(this.print(item, depth + 1, holder));
      }
    }
    flushOmitted();
    return { open, parts: compactItems(shown), close, isList: true };
  }

  /** Returns whether a few items stand out. The last attempt has no room even for those. */
  private hasFewHighlights(items: readonly unknown[]): boolean {
    if (this.depth === depthLimits.at(-1)) return false;
    const budget = { left: maxSearchedValues };
    const { length } = items.filter((item) => this.containsHighlight(item, budget));
    return length > 0 && length <= maxHighlightedItems;
  }

  private printMap(value: ReadonlyMap<unknown, unknown>, depth: number): Doc {
    const parts: Doc[] = [];
    for (const [key, item] of value) {
      if (this.isFull) break;
      const label = `${printInline(this.print(key, depth + 1))} => `;
      parts.push(withLabel(label, this.print(item, depth + 1)));
    }
    return { open: 'Map { ', parts, close: ' }', isList: true };
  }

  private printObject(value: object, depth: number, holder: string): Doc {
    const flattened = flattenApiObject(value, holder);
    if (!flattened)
      return { open: '{ ', parts: this.printFields(Object.entries(value), depth), close: ' }' };
    const name = this.consume(flattened.title);
    if (isDeepStrictEqual(this.options.seenObjects?.get(name), value)) return name;
    this.options.onApiObject?.(name, value);
    const isShown = ([key]: Field) => !this.options.noise?.has(key) || this.highlights.has(key);
    this.apiObjectDepth += 1;
    const parts = this.printFields(flattened.fields.filter(isShown), depth);
    this.apiObjectDepth -= 1;
    return { open: `${name} (`, parts, close: ')', name };
  }

  private printFields(fields: readonly Field[], depth: number): Doc[] {
    const isDeep = depth >= this.depth;
    const shown: Doc[] = [];
    for (const [key, item] of fields) {
      if (this.isFull) break;
      if (isDeep && !this.highlights.has(key) && !this.containsHighlight(item)) continue;
      shown.push(this.printField(formatKey(key), [key, item], depth));
    }
    return shown.length < fields.length ? [...shown, '...'] : shown;
  }

  /**
   * Prints a field. Inside an API object, a chain of single fields collapses into a path:
   * `resources.requests.cpu: "1"`.
   */
  private printField(path: string, [key, item]: Field, depth: number): Doc {
    const [only, other] =
      this.apiObjectDepth > 0 && isPlainObject(item) ? Object.entries(item) : [];
    const canCollapse =
      only && !other && formatKey(only[0]) === only[0] && path.length < maxPathChars;
    if (canCollapse && !path.startsWith('"'))
      return this.printField(`${path}.${only[0]}`, only, depth);
    const doc = this.print(item, depth + 1, key);
    // A suite object that is named like its field uses shorthand syntax: `{ pods, nodes }`.
    if (typeof item === 'object' && item !== null && doc === path) return doc;
    return withLabel(`${this.consume(path)}: `, doc);
  }

  /**
   * Returns whether the value contains a highlight. Only the start of a very large value is
   * searched.
   */
  private containsHighlight(value: unknown, budget = { left: maxSearchedValues }): boolean {
    if (this.highlights.size === 0 || --budget.left < 0) return false;
    if (typeof value !== 'object' || value === null)
      return typeof value !== 'boolean' && this.highlights.has(JSON.stringify(value) ?? '');
    return Object.entries(value).some(
      ([key, item]) => this.highlights.has(key) || this.containsHighlight(item, budget),
    );
  }
}

function formatItemCount(count: number): string {
  return count === 1 ? '1 item' : `${count} items`;
}
