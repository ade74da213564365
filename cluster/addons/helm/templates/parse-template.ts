import type { Branch, Node } from './nodes.ts';
import { PipelineParser } from './pipeline-parser.ts';
import { type Segment, splitTemplate } from './split-template.ts';
import { type SourcePosition, TemplateError } from './template-error.ts';

/** Parsed templates by name. A file's top-level content is stored under the file's name. */
export type NamedTemplates = ReadonlyMap<string, readonly Node[]>;

/**
 * Parses a file from `templates/`. Throws a TemplateError with the position of any invalid or
 * unsupported syntax.
 */
export function parseTemplate(file: string, template: string): NamedTemplates {
  return new TemplateParser(file, splitTemplate(file, template)).parse();
}

/** The `else` or `end` action that terminates a body. */
interface Terminator {
  readonly keyword: 'else' | 'end';
  readonly parser: PipelineParser;
  readonly at: SourcePosition;
}

class TemplateParser {
  readonly #file: string;
  readonly #segments: readonly Segment[];
  readonly #definitions = new Map<string, readonly Node[]>();
  #next = 0;

  constructor(file: string, segments: readonly Segment[]) {
    this.#file = file;
    this.#segments = segments;
  }

  parse(): NamedTemplates {
    const { body, terminator } = this.#parseBody();
    if (terminator)
      throw new TemplateError(
        terminator.at,
        `this "${terminator.keyword}" doesn't belong to any block`,
      );
    return this.#definitions.set(this.#file, body);
  }

  /** Parses up to the next `else` or `end`, or to the end of the file. */
  #parseBody(): { body: Node[]; terminator?: Terminator } {
    const body: Node[] = [];
    while (this.#next < this.#segments.length) {
      const segment = this.#segments[this.#next++]!;
      if ('text' in segment) {
        body.push({ kind: 'text', text: segment.text });
        continue;
      }
      const { tokens, at } = segment;
      const [first] = tokens;
      const keyword = first?.kind === 'word' ? first.text : '';
      const rest = new PipelineParser(tokens.slice(1), at);
      if (keyword === 'end' || keyword === 'else')
        return { body, terminator: { keyword, parser: rest, at } };
      if (keyword === 'if' || keyword === 'with' || keyword === 'range')
        body.push({ kind: keyword, branches: this.#parseBranches(keyword, rest, at) });
      else if (keyword === 'define') this.#parseDefine(rest.parseName(), at);
      else if (keyword === 'template') body.push(parseTemplateCall(rest, at));
      else if (['block', 'break', 'continue'].includes(keyword))
        throw new TemplateError(at, `the course doesn't support "${keyword}"`);
      else body.push({ kind: 'print', pipe: new PipelineParser(tokens, at).parseAll() });
    }
    return { body };
  }

  #parseBranches(keyword: string, parser: PipelineParser, at: SourcePosition): Branch[] {
    const pipe = parser.parseAll();
    const { body, terminator } = this.#parseBody();
    if (!terminator) throw new TemplateError(at, `this "${keyword}" has no "end"`);
    const branch = { pipe, body };
    if (terminator.keyword === 'end') return [branch];
    if (!terminator.parser.isAtEnd) return [branch, ...this.#parseElseIf(keyword, terminator)];
    const elseBranch = this.#parseBody();
    if (elseBranch.terminator?.keyword !== 'end')
      throw new TemplateError(at, `this "${keyword}" has no "end"`);
    return [branch, { body: elseBranch.body }];
  }

  #parseElseIf(keyword: string, { parser, at }: Terminator): Branch[] {
    if (keyword === 'range' || !parser.acceptWord(keyword))
      throw new TemplateError(at, `only "${keyword}" can follow "else", and never in a "range"`);
    return this.#parseBranches(keyword, parser, at);
  }

  #parseDefine(name: string, at: SourcePosition): void {
    const { body, terminator } = this.#parseBody();
    if (terminator?.keyword !== 'end') throw new TemplateError(at, `this "define" has no "end"`);
    this.#definitions.set(name, body);
  }
}

function parseTemplateCall(parser: PipelineParser, at: SourcePosition): Node {
  const name = parser.parseName();
  return { kind: 'template', name, at, ...(!parser.isAtEnd && { pipe: parser.parseAll() }) };
}
