import { isFunction } from './functions/functions.ts';
import type { Command, Operand, Pipe } from './nodes.ts';
import { type Place, TemplateError } from './template-error.ts';
import type { Token } from './tokens.ts';

const constants = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['nil', null],
]);

/** Reads the tokens of an action as values and functions. */
export class PipeReader {
  readonly #tokens: readonly Token[];
  readonly #at: Place;
  #next = 0;

  constructor(tokens: readonly Token[], at: Place) {
    this.#tokens = tokens;
    this.#at = at;
  }

  get isAtEnd(): boolean {
    return this.#next >= this.#tokens.length;
  }

  /** The whole rest is one pipe. */
  readAll(): Pipe {
    const pipe = this.#readPipe();
    if (!this.isAtEnd) throw this.#unexpected();
    return pipe;
  }

  /** A text in quotes. */
  readName(): string {
    const token = this.#tokens[this.#next++];
    if (token?.kind === 'text') return token.text;
    throw new TemplateError(this.#at, 'expected a quoted name');
  }

  /** Takes the next word if it is this one. */
  takeWord(word: string): boolean {
    const token = this.#tokens[this.#next];
    const isIt = token?.kind === 'word' && token.text === word;
    if (isIt) this.#next++;
    return isIt;
  }

  #readPipe(): Pipe {
    const at = this.#tokens[this.#next]?.at ?? this.#at;
    const { variables, isNew } = this.#readVariables();
    const commands: Command[] = [this.#readCommand()];
    while (this.#take('|')) commands.push(this.#readCommand());
    return { variables, isNew, commands, at };
  }

  /** `$x :=`, `$key, $value :=`, `$x =` */
  #readVariables(): Pick<Pipe, 'variables' | 'isNew'> {
    const start = this.#next;
    const variables: string[] = [];
    do {
      const token = this.#tokens[this.#next++];
      if (token?.kind !== 'variable') break;
      variables.push(token.text);
    } while (this.#take(','));
    if (variables.length > 0) {
      if (this.#take(':=')) return { variables, isNew: true };
      if (this.#take('=')) return { variables, isNew: false };
    }
    this.#next = start;
    return { variables: [], isNew: true };
  }

  #readCommand(): Command {
    const operands: Operand[] = [];
    for (;;) {
      const token = this.#tokens[this.#next];
      if (!token || (token.kind === 'sign' && !'(.'.includes(token.text))) break;
      operands.push(this.#readOperand());
    }
    if (operands.length === 0) throw this.#unexpected();
    return operands;
  }

  #readOperand(): Operand {
    let operand = this.#readPlain(this.#tokens[this.#next++]!);
    for (;;) {
      const token = this.#tokens[this.#next];
      if (token?.kind !== 'fields' || !token.isGlued || operand.kind === 'value') return operand;
      this.#next++;
      operand = { kind: 'fields', of: operand, names: token.text.slice(1).split('.') };
    }
  }

  #readPlain({ kind, text }: Token): Operand {
    if (kind === 'text') return { kind: 'value', value: text };
    if (kind === 'number') return { kind: 'value', value: Number(text) };
    if (kind === 'variable') return { kind, name: text };
    if (kind === 'fields') return { kind, of: { kind: 'dot' }, names: text.slice(1).split('.') };
    if (kind === 'word')
      return constants.has(text)
        ? { kind: 'value', value: constants.get(text) }
        : { kind: 'function', name: text };
    if (text === '.') return { kind: 'dot' };
    const pipe = this.#readPipe();
    if (!this.#take(')')) throw this.#unexpected();
    return { kind: 'pipe', pipe };
  }

  #take(sign: string): boolean {
    const token = this.#tokens[this.#next];
    const isIt = token?.kind === 'sign' && token.text === sign;
    if (isIt) this.#next++;
    return isIt;
  }

  #unexpected(): TemplateError {
    const [first] = this.#tokens;
    // A typing error such as `rnage $x := ...` is a function for the reader.
    if (first?.kind === 'word' && !constants.has(first.text) && !isFunction(first.text))
      return new TemplateError(first.at, `the course doesn't support the function "${first.text}"`);
    const token = this.#tokens[this.#next];
    if (token) return new TemplateError(token.at, `unexpected ${token.text}`);
    return new TemplateError(this.#at, 'unexpected end of action');
  }
}
