import type { Token, Tokens } from 'marked';
import { AuthorError } from '../../exercises/index.ts';
import type { Glossary } from '../glossary.ts';
import { readDiagram } from '../markdown/diagram.ts';
import { readFrontMatter, readTranslatedFrontMatter } from '../markdown/front-matter.ts';
import { fenceOf, isMoreHeading, lex } from '../markdown/markdown.ts';
import { plainOf } from '../markdown/prose.ts';
import { readQuiz } from '../markdown/quiz.ts';
import { readYaml } from '../yaml.ts';
import type { Translation } from './find-translations.ts';
import { readText } from './stamp.ts';

/** A part of a text, with what must be the same in each language. */
export interface Piece {
  /** As a finding calls it: `paragraph`, `list item`. */
  readonly kind: string;
  readonly line: number;
  /** Code spans, addresses, terms by their English word, keywords and placeholders. */
  readonly marks: readonly string[];
  readonly prose?: string;
  /** Absent also where they cannot be read. */
  readonly parts?: readonly Piece[];
}

/** What programs find in a text. In a brief, bold words at the beginning of a line name the tests of the rules below. */
const keywords: Partial<Record<Translation['kind'], RegExp>> = {
  brief: /^## (?:Upstream source|Out of scope)$|^\*\*.+?\*\*(?: \(step \d+:?)?/gm,
  hints: /^## .*/gm,
  guide: /^## .*/gm,
};

/** Cuts an original or a translation into pieces, and goes on after a mistake. */
export class PieceReader {
  readonly mistakes: AuthorError[] = [];
  private readonly lines: readonly string[];
  private line = 1;

  constructor(
    private readonly file: string,
    private readonly kind: Translation['kind'],
    private readonly glossary: Glossary,
  ) {
    this.lines = readText(file).split('\n');
  }

  /** Undefined if the file as a whole cannot be read. */
  read(isOriginal: boolean): Piece[] | undefined {
    const text = this.lines.join('\n');
    if (this.file.endsWith('.yaml'))
      return this.attempt(() => this.readKeys(readYaml(text, this.file, 'the file'), []));
    if (this.kind !== 'lesson') return this.readBlocks(lex(text));
    const readHead = isOriginal ? readFrontMatter : readTranslatedFrontMatter;
    const parts = this.attempt(() =>
      readHead(text, this.file).facts.outdated.map(({ was, now }) => {
        this.line += 1;
        return this.readProse('outdated entry', lex(`${was}\n\n${now}`), 'was:');
      }),
    );
    const head = { ...this.locate('front matter', '---'), line: 1, parts };
    const end = this.lines[0] === '---' ? this.lines.indexOf('---', 1) + 1 : 0;
    this.line = end + 1;
    return [head, ...this.readBlocks(lex(this.lines.slice(end).join('\n')))];
  }

  private readKeys(value: unknown, path: readonly string[]): Piece[] {
    const kind = `key "${path.join('.')}"`;
    const isEntry = this.kind === 'glossary' && path.length === 1;
    const text = isEntry ? String(Object(value).definition ?? value) : value;
    if (typeof text === 'string')
      return text.trim() ? [this.readProse(kind, lex(text), '', text.match(/\{\w+\}/g))] : [];
    return Object.entries(text ?? {})
      .flatMap(([key, inner]) => {
        if (!Array.isArray(text)) this.locate(kind, key.replace(/:? *$/, ''), true);
        return this.readKeys(inner, [...path, key]);
      })
      .sort((a, b) => a.kind.localeCompare(b.kind, 'en'));
  }

  private readBlocks(tokens: readonly Token[]): Piece[] {
    return tokens
      .filter(({ type, raw }) => type !== 'space' && !raw.startsWith('<!--'))
      .map((token) => {
        const piece = this.readBlock(token);
        this.line = piece.line + token.raw.trimEnd().split('\n').length;
        return piece;
      });
  }

  private readBlock(token: Token): Piece {
    const { type, raw } = token;
    if (type === 'code') return this.readFence(token as Tokens.Code);
    if (type === 'list') {
      const list = this.locate('list', raw);
      return { ...list, parts: this.readBlocks(token.items) };
    }
    if (type === 'list_item' || type === 'blockquote') {
      const marks = raw.match(/^\d+[.)]|(?<=^> *)\[!\w+\]/) ?? [];
      const piece = this.locate(type === 'list_item' ? 'list item' : 'quote', raw);
      return { ...piece, marks, parts: this.readBlocks(token.tokens ?? []) };
    }
    if (type === 'table') return this.readTable(token as Tokens.Table);
    const kind = type === 'heading' ? `heading ${'#'.repeat(token.depth)}` : 'paragraph';
    const pattern = type === 'text' ? undefined : keywords[this.kind];
    const marks = isMoreHeading(token) ? [raw.trim()] : pattern && raw.match(pattern);
    return this.readProse(kind, [token], raw, marks);
  }

  private readTable({ header, rows, raw }: Tokens.Table): Piece {
    const table = this.locate('table', raw);
    const parts = [header, ...rows].map((cells, index) => {
      this.line = table.line + index + Math.sign(index);
      const filled = cells.filter(({ text }) => text);
      const parts = filled.map(({ tokens }) => this.readProse('table cell', tokens));
      return { ...this.locate('table row'), parts };
    });
    return { ...table, parts };
  }

  private readFence(token: Tokens.Code): Piece {
    const fence = fenceOf(token);
    const block = this.locate(`${fence || 'code'} block`, token.raw);
    if (fence === 'quiz') return { ...block, parts: this.attempt(() => this.readQuestions(token)) };
    if (fence === 'diagram') {
      this.attempt(() => readDiagram(token.text, this.file, 'the diagram'));
      return block;
    }
    const parts = token.text
      .split('\n')
      .map((code, i) => ({ kind: 'line of code', line: block.line + i + 1, marks: [code] }));
    return { ...block, parts };
  }

  private readQuestions({ text }: Tokens.Code): Piece[] {
    return readQuiz(text, this.file, 'the quiz').map(({ id, question, choices }) => ({
      ...this.readProse('question', lex(question), `id: ${id}`, [`id: ${id}`]),
      parts: choices.map(({ text, why, correct }) => {
        this.line += 1;
        const marks = correct ? ['correct: true'] : [];
        return this.readProse('choice', lex(`${text}\n\n${why}`), 'text:', marks);
      }),
    }));
  }

  private readProse(
    kind: string,
    tokens: readonly Token[],
    start = '',
    found?: readonly string[] | null,
  ): Piece {
    const piece = this.locate(kind, start);
    const marks = [...new Set([...(found ?? []), ...this.readMarks(tokens)])].sort();
    return { ...piece, marks, prose: plainOf(tokens) };
  }

  private readMarks(tokens: readonly Token[]): string[] {
    return tokens.flatMap((token): string[] => {
      if (token.type === 'codespan') return [`\`${token.text}\``];
      if (token.type === 'html') return token.raw.match(/<[^>]*>/g) ?? [];
      if (token.type === 'term') return [`[[${this.findTerm(token.text)}]]`];
      const inner = 'tokens' in token && token.tokens ? this.readMarks(token.tokens) : undefined;
      if (!inner && token.raw.includes('**'))
        this.note(
          '',
          'has a ** that does not render as bold',
          'move punctuation outside the ** markers',
        );
      return [...('href' in token ? [token.href] : []), ...(inner ?? [])];
    });
  }

  private findTerm(word: string): string {
    const entry = this.glossary.find(word);
    if (entry) return entry.original ?? entry.term;
    this.note(`[[${word}]]`, 'is not in the glossary', 'use its `term`, or add it to `also`');
    return word;
  }

  /** Marked and YAML's values know no lines. So this goes on to the next line that has the beginning of a piece. */
  private locate(kind: string, start = '', isKey = false): Piece {
    const first = start.split('\n')[0]!.trim();
    const has = (line: string) =>
      isKey ? line.replace(/^[\s"'-]+/, '').startsWith(first) : line.includes(first);
    this.line += Math.max(0, this.lines.slice(this.line - 1).findIndex(has));
    return { kind, line: this.line, marks: [] };
  }

  private attempt<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof AuthorError)) throw error;
      this.note(error.field, error.problem, error.fix);
      return undefined;
    }
  }

  private note(field: string, problem: string, fix: string): void {
    this.mistakes.push(new AuthorError(`${this.file}:${this.line}`, field, problem, fix));
  }
}
