import { requireDepth } from '#apimachinery';

/** JSON as it was sent: an object cannot hold a field twice, so the second time is written down here. */
export interface ParsedJson {
  readonly value: unknown;
  /** By object: the names that stood in it more than once. */
  readonly repeated: ReadonlyMap<object, readonly string[]>;
}

/** Reads JSON. Throws Error with the words of Go's scanner (encoding/json/scanner.go), which the real server passes on. */
export function parseJson(text: string): ParsedJson {
  return new JsonReader(text).readAll();
}

const space = /[ \t\n\r]*/y;
const literal = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y;

class JsonReader {
  readonly #text: string;
  readonly #repeated = new Map<object, readonly string[]>();
  #at = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
  }

  readAll(): ParsedJson {
    const value = this.#readValue();
    if (this.#next() !== undefined) throw this.#refuse('after top-level value');
    return { value, repeated: this.#repeated };
  }

  #readValue(): unknown {
    const first = this.#next();
    if (first === '{') return this.#readObject();
    if (first === '[') return this.#readList();
    if (first === '"') return this.#readText();
    const word = this.#match(literal);
    if (word === '') throw this.#refuse('looking for beginning of value');
    return JSON.parse(word);
  }

  #readObject(): object {
    const entries = new Map<string, unknown>();
    const again: string[] = [];
    this.#readEntries('}', 'after object key:value pair', () => {
      if (this.#next() !== '"') throw this.#refuse('looking for beginning of object key string');
      const name = this.#readText();
      this.#expect(':', 'after object key');
      if (entries.has(name)) again.push(name);
      entries.set(name, this.#readValue());
    });
    const object = Object.fromEntries(entries);
    if (again.length > 0) this.#repeated.set(object, again);
    return object;
  }

  #readList(): unknown[] {
    const list: unknown[] = [];
    this.#readEntries(']', 'after array element', () => list.push(this.#readValue()));
    return list;
  }

  /** Reads all up to the closing bracket. */
  #readEntries(close: '}' | ']', where: string, readEntry: () => void): void {
    this.#at += 1;
    requireDepth(++this.#depth);
    if (this.#next() !== close)
      for (;;) {
        readEntry();
        if (this.#next() !== ',') break;
        this.#at += 1;
      }
    this.#expect(close, where);
    this.#depth -= 1;
  }

  #readText(): string {
    const start = this.#at;
    this.#at = findTextEnd(this.#text, start);
    if (this.#at === 0) throw new Error('unexpected end of JSON input');
    try {
      return JSON.parse(this.#text.slice(start, this.#at));
    } catch {
      throw new Error('invalid character in string literal');
    }
  }

  /** The next character that is no space, without taking it. */
  #next(): string | undefined {
    this.#match(space);
    return this.#text[this.#at];
  }

  #expect(character: string, where: string): void {
    if (this.#next() !== character) throw this.#refuse(where);
    this.#at += 1;
  }

  #match(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const [found = ''] = pattern.exec(this.#text) ?? [];
    this.#at += found.length;
    return found;
  }

  #refuse(where: string): Error {
    const found = this.#text[this.#at];
    if (found === undefined) return new Error('unexpected end of JSON input');
    return new Error(`invalid character ${quoteCharacter(found)} ${where}`);
  }
}

/** The place behind the closing quote; 0 when there is none. */
function findTextEnd(text: string, start: number): number {
  for (let end = start; ; ) {
    end = text.indexOf('"', end + 1);
    let slashes = 0;
    while (text[end - 1 - slashes] === '\\') slashes++;
    if (end < 0 || slashes % 2 === 0) return end + 1;
  }
}

function quoteCharacter(character: string): string {
  if (character === "'") return "'\\''";
  return `'${JSON.stringify(character).slice(1, -1).replace('\\"', '"')}'`;
}
