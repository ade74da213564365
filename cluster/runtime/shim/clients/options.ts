import { parseArgs } from 'node:util';

/** The real program knows this, or may know it, and ours does not. The message names it: `the option --http2`. */
export class Unsupported extends Error {}

/** A command line that the real program refuses, too. */
export class BadUsage extends Error {}

/** Options by their long names. The value is the short letter, if there is one, and `=` if the option takes a value: `'O='`. */
export type OptionTable<Name extends string> = Readonly<Record<Name, string>>;

/** A command line, read as getopt reads it. */
export class Options<Name extends string> {
  /** The words that are no options. */
  readonly operands: readonly string[];
  readonly #given: { readonly name: string; readonly value: string }[] = [];

  /** Throws Unsupported and BadUsage. */
  constructor(table: OptionTable<Name>, args: readonly string[]) {
    const options = Object.fromEntries(
      Object.entries<string>(table).map(([name, form]) => [name, describeOption(form)]),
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
      if (!Object.hasOwn(options, name)) throw new Unsupported(`the option ${rawName}`);
      if (options[name]!.type === 'string' && value === undefined)
        throw new BadUsage(`the option ${rawName} needs a value`);
      this.#given.push({ name, value: value ?? '' });
    }
  }

  has(name: Name): boolean {
    return this.all(name).length > 0;
  }

  /** The value that was given last. */
  get(name: Name): string | undefined {
    return this.all(name).at(-1);
  }

  all(name: Name): string[] {
    return this.#given.filter((each) => each.name === name).map(({ value }) => value);
  }

  /** Throws BadUsage if the value is no number. */
  number(name: Name): number | undefined {
    const value = this.get(name);
    return value === undefined ? undefined : readNumber(value, `--${name}`);
  }
}

/** Throws BadUsage unless the value of an option is a number that is not negative. */
export function readNumber(value: string, option: string): number {
  if (/^(\d+\.?\d*|\.\d+)$/.test(value)) return Number(value);
  throw new BadUsage(`the option ${option} needs a number, but got "${value}"`);
}

/** The options of a table, as a line for `--help`. */
export function listOptions(table: OptionTable<string>): string {
  return Object.entries(table)
    .map(([name, form]) => {
      const { short } = describeOption(form);
      return short ? `-${short}/--${name}` : `--${name}`;
    })
    .join(' ');
}

function describeOption(form: string): { type: 'string' | 'boolean'; short?: string } {
  const short = form.replace('=', '');
  return { type: form.endsWith('=') ? 'string' : 'boolean', ...(short && { short }) };
}
