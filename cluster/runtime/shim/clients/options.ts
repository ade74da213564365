import { parseArgs } from 'node:util';

/**
 * A feature that the real program may support but ours doesn't. The message names it:
 * `the option --http2`.
 */
export class UnsupportedError extends Error {}

/** A command line that the real program would also reject. */
export class UsageError extends Error {}

/**
 * Options by long name. Each value is the short letter, if any, followed by `=` if the option takes
 * a value: `'O='`.
 */
export type OptionTable<Name extends string> = Readonly<Record<Name, string>>;

/** A command line, parsed the way getopt does. */
export class Options<Name extends string> {
  /** The positional arguments. */
  readonly operands: readonly string[];
  readonly #parsed: { readonly name: string; readonly value: string }[] = [];

  /** Throws UnsupportedError for an unknown option and UsageError for a missing value. */
  constructor(table: OptionTable<Name>, args: readonly string[]) {
    const options = Object.fromEntries(
      Object.entries<string>(table).map(([name, spec]) => [name, parseOptionSpec(spec)]),
    );
    const { tokens, positionals } = parseArgs({
      args: [...args],
      options,
      strict: false,
      tokens: true,
    });
    this.operands = positionals;
    for (const token of tokens) {
      if (token.kind !== 'option') continue;
      const { name, rawName, value } = token;
      if (!Object.hasOwn(options, name)) throw new UnsupportedError(`the option ${rawName}`);
      if (options[name]!.type === 'string' && value === undefined)
        throw new UsageError(`the option ${rawName} needs a value`);
      this.#parsed.push({ name, value: value ?? '' });
    }
  }

  has(name: Name): boolean {
    return this.all(name).length > 0;
  }

  /** Returns the option's last value. */
  get(name: Name): string | undefined {
    return this.all(name).at(-1);
  }

  all(name: Name): string[] {
    return this.#parsed.filter((each) => each.name === name).map(({ value }) => value);
  }

  /** Throws UsageError if the value isn't a number. */
  number(name: Name): number | undefined {
    const value = this.get(name);
    return value === undefined ? undefined : parseNumberOption(value, `--${name}`);
  }
}

/** Parses an option's value as a non-negative number, or throws UsageError. */
export function parseNumberOption(value: string, option: string): number {
  if (/^(\d+\.?\d*|\.\d+)$/.test(value)) return Number(value);
  throw new UsageError(`the option ${option} needs a number, but got "${value}"`);
}

/** Formats a table's options as one line for `--help`. */
export function formatOptions(table: OptionTable<string>): string {
  return Object.entries(table)
    .map(([name, spec]) => {
      const { short } = parseOptionSpec(spec);
      return short ? `-${short}/--${name}` : `--${name}`;
    })
    .join(' ');
}

function parseOptionSpec(spec: string): { type: 'string' | 'boolean'; short?: string } {
  const short = spec.replace('=', '');
  return { type: spec.endsWith('=') ? 'string' : 'boolean', ...(short && { short }) };
}
