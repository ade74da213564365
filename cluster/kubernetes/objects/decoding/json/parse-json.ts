import { requireDepth } from '#apimachinery';

/** A parsed JSON value, plus the duplicate keys that a JavaScript object can't represent. */
export interface ParsedJson {
  readonly value: unknown;
  /** The keys that appeared more than once, by object. */
  readonly duplicateKeys: ReadonlyMap<object, readonly string[]>;
}

/**
 * Parses JSON. Throws the messages of Go's scanner (encoding/json/scanner.go), which upstream
 * passes on to clients.
 */
export function parseJson(text: string): ParsedJson {
  return new JsonReader(text).readAll();
}

const whitespace = /[ \t\n\r]*/y;
const literal = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y;

class JsonReader {
  readonly #text: string;
  readonly #duplicateKeys = new Map<object, readonly string[]>();
  #position = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
  }

  readAll(): ParsedJson {
    const value = this.#readValue();
    if (this.#peek() !== undefined) throw this.#syntaxError('after top-level value');
    return { value, duplicateKeys: this.#duplicateKeys };
  }

  #readValue(): unknown {
    const first = this.#peek();
    if (first === '{') return this.#readObject();
    if (first === '[') return this.#readArray();
    if (first === '"') return this.#readString();
    const token = this.#match(literal);
    if (token === '') throw this.#syntaxError('looking for beginning of value');
    return JSON.parse(token);
  }

  #readObject(): object {
    const entries = new Map<string, unknown>();
    const duplicates: string[] = [];
    this.#readEntries('}', 'after object key:value pair', () => {
      if (this.#peek() !== '"')
        throw this.#syntaxError('looking for beginning of object key string');
      const name = this.#readString();
      this.#expect(':', 'after object key');
      if (entries.has(name)) duplicates.push(name);
      entries.set(name, this.#readValue());
    });
    const object = Object.fromEntries(entries);
    if (duplicates.length > 0) this.#duplicateKeys.set(object, duplicates);
    return object;
  }

  #readArray(): unknown[] {
    const list: unknown[] = [];
    this.#readEntries(']', 'after array element', () => list.push(this.#readValue()));
    return list;
  }

  /** Reads comma-separated entries up to the closing bracket. */
  #readEntries(close: '}' | ']', context: string, readEntry: () => void): void {
    this.#position += 1;
    requireDepth(++this.#depth);
    if (this.#peek() !== close) {
      for (;;) {
        readEntry();
        if (this.#peek() !== ',') break;
        this.#position += 1;
      }
    }
    this.#expect(close, context);
    this.#depth -= 1;
  }

  #readString(): string {
    const start = this.#position;
    this.#position = findStringEnd(this.#text, start);
    if (this.#position === 0) throw new Error('unexpected end of JSON input');
    try {
      return JSON.parse(this.#text.slice(start, this.#position));
    } catch {
      throw new Error('invalid character in string literal');
    }
  }

  /** Skips whitespace and returns the next character without consuming it. */
  #peek(): string | undefined {
    this.#match(whitespace);
    return this.#text[this.#position];
  }

  #expect(character: string, context: string): void {
    if (this.#peek() !== character) throw this.#syntaxError(context);
    this.#position += 1;
  }

  #match(pattern: RegExp): string {
    pattern.lastIndex = this.#position;
    const [found = ''] = pattern.exec(this.#text) ?? [];
    this.#position += found.length;
    return found;
  }

  #syntaxError(context: string): Error {
    const found = this.#text[this.#position];
    if (found === undefined) return new Error('unexpected end of JSON input');
    return new Error(`invalid character ${quoteCharacter(found)} ${context}`);
  }
}

/** Returns the index after the closing quote, or 0 if there is none. */
function findStringEnd(text: string, start: number): number {
  for (let end = start; ;) {
    end = text.indexOf('"', end + 1);
    let backslashes = 0;
    while (text[end - 1 - backslashes] === '\\') backslashes++;
    if (end < 0 || backslashes % 2 === 0) return end + 1;
  }
}

function quoteCharacter(character: string): string {
  if (character === "'") return "'\\''";
  return `'${JSON.stringify(character).slice(1, -1).replace('\\"', '"')}'`;
}
