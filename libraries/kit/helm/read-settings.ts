/** The path to a value. A string selects a table field, and a number a list entry. */
export type SettingPath = readonly (string | number)[];

/** One `name=value` pair, as in `--set`. */
export interface Setting {
  readonly path: SettingPath;
  /** The value as written. The syntax for a list is `{a,b}`. */
  readonly value: string | readonly string[];
}

/** Thrown when a string can't be parsed as settings. */
export class SettingError extends Error {
  override readonly name = 'SettingError';
  /** The full input. */
  readonly text: string;

  constructor(text: string, problem: string) {
    super(`${JSON.stringify(text)} cannot be read: ${problem}`);
    this.text = text;
  }
}

const maxListIndex = 65_536;
const maxPathLength = 31;

/**
 * Parses `a.b=1,c[0]={x,y}` into settings. A backslash escapes the next character. Throws SettingError if invalid.
 * Upstream: helm pkg/strvals/parser.go.
 */
export function readSettings(text: string): Setting[] {
  const reader = new SettingReader(text);
  const settings: Setting[] = [];
  while (!reader.isAtEnd) settings.push({ path: reader.readPath(), value: reader.readValue() });
  return settings;
}

class SettingReader {
  readonly #text: string;
  readonly #chars: readonly string[];
  #position = 0;

  constructor(text: string) {
    this.#text = text;
    this.#chars = [...text];
  }

  get isAtEnd(): boolean {
    return this.#position >= this.#chars.length;
  }

  /** Reads up to and including the `=`. */
  readPath(): SettingPath {
    const path: (string | number)[] = [];
    let end: string | undefined = '.';
    while (end === '.') {
      const name = this.#readUntil('=[,.');
      if (name.text === '') throw this.#error('a name is missing');
      path.push(name.text);
      end = name.end;
      while (end === '[') {
        path.push(this.#readIndex());
        const rest = this.#readUntil('=[,.');
        if (rest.text !== '')
          throw this.#error(`unexpected ${JSON.stringify(rest.text)} after "]"`);
        end = rest.end;
      }
    }
    if (end !== '=') throw this.#error(`${path.join('.')} has no value`);
    if (path.length > maxPathLength)
      throw this.#error(`a name has more than ${maxPathLength} parts`);
    return path;
  }

  /** Reads up to and including the comma. */
  readValue(): string | string[] {
    if (this.#chars[this.#position] !== '{') return this.#readUntil(',').text;
    this.#position++;
    const entries: string[] = [];
    for (let end: string | undefined = ','; end === ',';) {
      const entry = this.#readUntil(',}');
      if (entry.end === undefined) throw this.#error('a list must end with "}"');
      entries.push(entry.text);
      end = entry.end;
    }
    if (!this.isAtEnd && this.#chars[this.#position++] !== ',')
      throw this.#error('expected a comma after the "}" of a list');
    return entries;
  }

  #readIndex(): number {
    const { text, end } = this.#readUntil(']');
    if (end === undefined) throw this.#error('a "]" is missing');
    if (!/^\d+$/.test(text) || Number(text) > maxListIndex)
      throw this.#error(`[${text}] is not a valid list index; use 0 to ${maxListIndex}`);
    return Number(text);
  }

  /** `end` is the delimiter that was found, or undefined at the end of the input. */
  #readUntil(delimiters: string): { text: string; end: string | undefined } {
    let text = '';
    while (!this.isAtEnd) {
      const char = this.#chars[this.#position++]!;
      if (delimiters.includes(char)) return { text, end: char };
      text += char === '\\' ? (this.#chars[this.#position++] ?? '') : char;
    }
    return { text, end: undefined };
  }

  #error(problem: string): SettingError {
    return new SettingError(this.#text, problem);
  }
}
