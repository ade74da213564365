import { isTemplateFunction } from './functions/functions.ts';
import type { Command, Operand, Pipeline } from './nodes.ts';
import { type SourcePosition, TemplateError } from './template-error.ts';
import type { Token } from './tokens.ts';

const constants = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['nil', null],
]);

/**
 * Parses the tokens of a Go template action (`{{ ... }}`) into a pipeline: optional variables, then
 * commands separated by `|`. A command is a list of operands, as in
 * `$x := default "web" .Values.name | quote`.
 */
export class PipelineParser {
  readonly #tokens: readonly Token[];
  readonly #at: SourcePosition;
  #next = 0;

  constructor(tokens: readonly Token[], at: SourcePosition) {
    this.#tokens = tokens;
    this.#at = at;
  }

  get isAtEnd(): boolean {
    return this.#next >= this.#tokens.length;
  }

  /** Parses all remaining tokens as one pipeline. */
  parseAll(): Pipeline {
    const pipe = this.#parsePipeline();
    if (!this.isAtEnd) throw this.#unexpectedTokenError();
    return pipe;
  }

  /** Parses a quoted template name. */
  parseName(): string {
    const token = this.#tokens[this.#next++];
    if (token?.kind === 'text') return token.text;
    throw new TemplateError(this.#at, 'expected a quoted name');
  }

  /** Consumes the next token if it is `word`, and returns whether it did. */
  acceptWord(word: string): boolean {
    const token = this.#tokens[this.#next];
    const matches = token?.kind === 'word' && token.text === word;
    if (matches) this.#next++;
    return matches;
  }

  #parsePipeline(): Pipeline {
    const at = this.#tokens[this.#next]?.at ?? this.#at;
    const { variables, isDeclaration } = this.#parseVariables();
    const commands: Command[] = [this.#parseCommand()];
    while (this.#acceptSymbol('|')) commands.push(this.#parseCommand());
    return { variables, isDeclaration, commands, at };
  }

  /** Parses a leading `$x :=`, `$key, $value :=` or `$x =`. */
  #parseVariables(): Pick<Pipeline, 'variables' | 'isDeclaration'> {
    const start = this.#next;
    const variables: string[] = [];
    do {
      const token = this.#tokens[this.#next++];
      if (token?.kind !== 'variable') break;
      variables.push(token.text);
    } while (this.#acceptSymbol(','));
    if (variables.length > 0) {
      if (this.#acceptSymbol(':=')) return { variables, isDeclaration: true };
      if (this.#acceptSymbol('=')) return { variables, isDeclaration: false };
    }
    this.#next = start;
    return { variables: [], isDeclaration: true };
  }

  #parseCommand(): Command {
    const operands: Operand[] = [];
    for (;;) {
      const token = this.#tokens[this.#next];
      if (!token || (token.kind === 'sign' && !'(.'.includes(token.text))) break;
      operands.push(this.#parseOperand());
    }
    if (operands.length === 0) throw this.#unexpectedTokenError();
    return operands;
  }

  #parseOperand(): Operand {
    let operand = this.#parseTerm(this.#tokens[this.#next++]!);
    for (;;) {
      const token = this.#tokens[this.#next];
      if (token?.kind !== 'fields' || !token.isAdjacent || operand.kind === 'value') return operand;
      this.#next++;
      operand = { kind: 'fields', of: operand, names: token.text.slice(1).split('.') };
    }
  }

  #parseTerm({ kind, text }: Token): Operand {
    if (kind === 'text') return { kind: 'value', value: text };
    if (kind === 'number') return { kind: 'value', value: Number(text) };
    if (kind === 'variable') return { kind, name: text };
    if (kind === 'fields') return { kind, of: { kind: 'dot' }, names: text.slice(1).split('.') };
    if (kind === 'word')
      return constants.has(text)
        ? { kind: 'value', value: constants.get(text) }
        : { kind: 'function', name: text };
    if (text === '.') return { kind: 'dot' };
    const pipe = this.#parsePipeline();
    if (!this.#acceptSymbol(')')) throw this.#unexpectedTokenError();
    return { kind: 'pipe', pipe };
  }

  #acceptSymbol(symbol: string): boolean {
    const token = this.#tokens[this.#next];
    const matches = token?.kind === 'sign' && token.text === symbol;
    if (matches) this.#next++;
    return matches;
  }

  #unexpectedTokenError(): TemplateError {
    const [first] = this.#tokens;
    // A misspelled keyword, as in `rnage $x := ...`, parses as a function call.
    if (first?.kind === 'word' && !constants.has(first.text) && !isTemplateFunction(first.text))
      return new TemplateError(first.at, `the course doesn't support the function "${first.text}"`);
    const token = this.#tokens[this.#next];
    if (token) return new TemplateError(token.at, `unexpected ${token.text}`);
    return new TemplateError(this.#at, 'unexpected end of action');
  }
}
