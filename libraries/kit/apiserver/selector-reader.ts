import { bindMethods } from '../bind-methods.ts';
import { compareBytes } from '../bytes.ts';
import { type SelectorRequirement, SelectorSyntaxError } from '../labels.ts';
import { requirementProblem } from './selector-problems.ts';

/**
 * Reads a selector as tokens: `app!=web` is `app`, `!=` and `web`. A token is a symbol or a word, including `in` and
 * `notin`. Whitespace only separates tokens.
 * Upstream: apimachinery pkg/labels/selector.go, Lexer.
 */
export class SelectorReader {
  readonly #text: string;
  readonly #tokens: readonly string[];
  #position = 0;

  constructor(text: string) {
    bindMethods(this, SelectorReader);
    this.#text = text;
    this.#tokens = text.match(/==|!=|[=!<>(),]|[^=!<>(), \t\r\n]+/g) ?? [];
  }

  /** The next token, without consuming it. Undefined at the end of the input. */
  get next(): string | undefined {
    return this.#tokens[this.#position];
  }

  /** Consumes the next token if it equals `token`, and reports whether it did. */
  take(token: string): boolean {
    if (this.next !== token) return false;
    this.#position++;
    return true;
  }

  /** Consumes and returns the next word. At a symbol or the end, consumes nothing and returns undefined. */
  takeWord(): string | undefined {
    const { next } = this;
    if (next === undefined || /^[=!<>(),]/.test(next)) return undefined;
    this.#position++;
    return next;
  }

  /** Throws a SelectorSyntaxError that shows the next token and what you expected, such as `a key`. */
  refuse(expected: string): never {
    const found = this.next ?? 'the end';
    throw new SelectorSyntaxError(this.#text, `found ${found}, expected ${expected}`);
  }
}

/**
 * Parses comma-separated requirements, calling `readOne` for each, and returns them sorted by key. Throws
 * SelectorSyntaxError if any input is left over or a requirement is invalid.
 * Upstream: apimachinery pkg/labels/selector.go, Parser.
 */
export function readSelector(
  text: string,
  readOne: (reader: SelectorReader) => SelectorRequirement,
): SelectorRequirement[] {
  const reader = new SelectorReader(text);
  const requirements: SelectorRequirement[] = [];
  if (reader.next !== undefined) {
    do requirements.push(readOne(reader));
    while (reader.take(','));
  }
  if (reader.next !== undefined) reader.refuse('a comma or the end');
  for (const requirement of requirements) {
    const problem = requirementProblem(requirement);
    if (problem)
      throw new SelectorSyntaxError(text, `${requirement.key}: ${problem.part} ${problem.detail}`);
  }
  return sortRequirements(requirements);
}

/** Returns a copy, stably sorted by key. */
export function sortRequirements(
  requirements: readonly SelectorRequirement[],
): SelectorRequirement[] {
  return requirements.toSorted((a, b) => compareBytes(a.key, b.key));
}
