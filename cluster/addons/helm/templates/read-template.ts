import type { Choice, Node } from './nodes.ts';
import { PipeReader } from './read-pipe.ts';
import { type Piece, splitTemplate } from './split-template.ts';
import { type Place, TemplateError } from './template-error.ts';

/** The bodies that a file defines, by their names. The file itself has its own name. */
export type Definitions = ReadonlyMap<string, readonly Node[]>;

/** Reads a file of `templates/`. Throws TemplateError with the place of what it does not know. */
export function readTemplate(file: string, template: string): Definitions {
  return new TemplateReader(file, splitTemplate(file, template)).read();
}

/** An action that begins or ends something. */
interface Mark {
  readonly word: 'else' | 'end';
  readonly reader: PipeReader;
  readonly at: Place;
}

class TemplateReader {
  readonly #file: string;
  readonly #pieces: readonly Piece[];
  readonly #definitions = new Map<string, readonly Node[]>();
  #next = 0;

  constructor(file: string, pieces: readonly Piece[]) {
    this.#file = file;
    this.#pieces = pieces;
  }

  read(): Definitions {
    const { body, mark } = this.#readBody();
    if (mark) throw new TemplateError(mark.at, `this "${mark.word}" doesn't belong to any block`);
    return this.#definitions.set(this.#file, body);
  }

  /** Reads up to an `else` or `end`, or to the end of the file. */
  #readBody(): { body: Node[]; mark?: Mark } {
    const body: Node[] = [];
    while (this.#next < this.#pieces.length) {
      const piece = this.#pieces[this.#next++]!;
      if ('text' in piece) {
        body.push({ kind: 'text', text: piece.text });
        continue;
      }
      const { tokens, at } = piece;
      const [first] = tokens;
      const word = first?.kind === 'word' ? first.text : '';
      const rest = new PipeReader(tokens.slice(1), at);
      if (word === 'end' || word === 'else') return { body, mark: { word, reader: rest, at } };
      if (word === 'if' || word === 'with' || word === 'range')
        body.push({ kind: word, choices: this.#readChoices(word, rest, at) });
      else if (word === 'define') this.#define(rest.readName(), at);
      else if (word === 'template') body.push(readCall(rest, at));
      else if (['block', 'break', 'continue'].includes(word))
        throw new TemplateError(at, `the course doesn't support "${word}"`);
      else body.push({ kind: 'print', pipe: new PipeReader(tokens, at).readAll() });
    }
    return { body };
  }

  #readChoices(word: string, reader: PipeReader, at: Place): Choice[] {
    const pipe = reader.readAll();
    const { body, mark } = this.#readBody();
    if (!mark) throw new TemplateError(at, `this "${word}" has no "end"`);
    const choice = { pipe, body };
    if (mark.word === 'end') return [choice];
    if (!mark.reader.isAtEnd) return [choice, ...this.#readElseIf(word, mark)];
    const last = this.#readBody();
    if (last.mark?.word !== 'end') throw new TemplateError(at, `this "${word}" has no "end"`);
    return [choice, { body: last.body }];
  }

  #readElseIf(word: string, { reader, at }: Mark): Choice[] {
    if (word === 'range' || !reader.takeWord(word))
      throw new TemplateError(at, `only "${word}" can follow "else", and never in a "range"`);
    return this.#readChoices(word, reader, at);
  }

  #define(name: string, at: Place): void {
    const { body, mark } = this.#readBody();
    if (mark?.word !== 'end') throw new TemplateError(at, `this "define" has no "end"`);
    this.#definitions.set(name, body);
  }
}

function readCall(reader: PipeReader, at: Place): Node {
  const name = reader.readName();
  return { kind: 'template', name, at, ...(!reader.isAtEnd && { pipe: reader.readAll() }) };
}
