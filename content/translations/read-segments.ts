import type { Token, Tokens } from 'marked';
import { AuthorError } from '../../exercises/index.ts';
import type { SimulationInput } from '../../grader/index.ts';
import type { Glossary } from '../glossary.ts';
import { readDiagram } from '../markdown/diagram.ts';
import { readFrontMatter, readTranslatedFrontMatter } from '../markdown/front-matter.ts';
import { getFenceLanguage, isMoreHeading, lex } from '../markdown/markdown.ts';
import { toPlainText } from '../markdown/prose.ts';
import { readQuiz } from '../markdown/quiz.ts';
import { readSimulation } from '../markdown/simulation.ts';
import { readYaml } from '../yaml.ts';
import type { BriefHeadings } from './brief-headings.ts';
import type { Translation } from './find-translations.ts';
import { readText } from './stamp.ts';

/**
 * A structural element of a text, such as a paragraph or table row, for comparing a translation
 * with its original.
 */
export interface Segment {
  /** The label used in error messages, such as `paragraph` or `list item`. */
  readonly kind: string;
  readonly line: number;
  /**
   * What must be identical in every language: code spans, URLs, glossary terms (in English)
   * and keywords.
   */
  readonly invariants: readonly string[];
  readonly prose?: string;
  /** Undefined if there are no child segments or they couldn't be parsed. */
  readonly parts?: readonly Segment[];
}

/** Patterns that the course parses, so they must stay in English. */
const keywords: Partial<Record<Translation['kind'], RegExp>> = {
  brief: /^## (?:Upstream source|Out of scope)$/gm,
  hints: /^## .*/gm,
  guide: /^## .*/gm,
  goal: /^## .*/gm,
};

/**
 * Splits a Markdown or YAML file into a tree of segments, so that a translation can be checked
 * against its original. It keeps a line cursor that `locate` moves forward, and collects errors
 * instead of throwing.
 */
export class SegmentReader {
  readonly errors: AuthorError[] = [];
  private readonly lines: readonly string[];
  private line = 1;

  constructor(
    private readonly file: string,
    private readonly kind: Translation['kind'],
    private readonly glossary: Glossary,
    private readonly headings?: BriefHeadings,
  ) {
    this.lines = readText(file).split('\n');
  }

  /** Returns undefined if the whole file is unparsable. */
  read(isOriginal: boolean): Segment[] | undefined {
    const text = this.lines.join('\n');
    if (this.file.endsWith('.yaml'))
      return this.attempt(() => this.readKeys(readYaml(text, this.file, 'the file'), []));
    if (this.kind !== 'lesson') return this.readBlocks(lex(text));
    const readHead = isOriginal ? readFrontMatter : readTranslatedFrontMatter;
    const parts = this.attempt(() =>
      readHead(text, this.file).frontMatter.outdated.map(({ was, now }) => {
        this.line += 1;
        return this.readProse('outdated entry', lex(`${was}\n\n${now}`), 'was:');
      }),
    );
    const head = { ...this.locate('front matter', '---'), line: 1, parts };
    const end = this.lines[0] === '---' ? this.lines.indexOf('---', 1) + 1 : 0;
    this.line = end + 1;
    return [head, ...this.readBlocks(lex(this.lines.slice(end).join('\n')))];
  }

  private readKeys(value: unknown, path: readonly string[]): Segment[] {
    const kind = `key "${path.join('.')}"`;
    const isEntry = this.kind === 'glossary' && path.length === 1;
    const text = isEntry ? String(Object(value).definition ?? value) : value;
    if (typeof text === 'string') return text.trim() ? [this.readProse(kind, lex(text))] : [];
    return Object.entries(text ?? {})
      .flatMap(([key, inner]) => {
        if (!Array.isArray(text)) this.locate(kind, key.replace(/:? *$/, ''), true);
        return this.readKeys(inner, [...path, key]);
      })
      .sort((a, b) => a.kind.localeCompare(b.kind, 'en'));
  }

  private readBlocks(tokens: readonly Token[]): Segment[] {
    return tokens
      .filter(({ type, raw }) => type !== 'space' && !raw.startsWith('<!--'))
      .map((token) => {
        const segment = this.readBlock(token);
        this.line = segment.line + token.raw.trimEnd().split('\n').length;
        return segment;
      });
  }

  private readBlock(token: Token): Segment {
    const { type, raw } = token;
    if (type === 'code') return this.readFence(token as Tokens.Code);
    if (type === 'list') {
      const list = this.locate('list', raw);
      return { ...list, parts: this.readBlocks(token.items) };
    }
    if (type === 'list_item' || type === 'blockquote') {
      const invariants = raw.match(/^\d+[.)]|(?<=^> *)\[!\w+\]/) ?? [];
      const segment = this.locate(type === 'list_item' ? 'list item' : 'quote', raw);
      return { ...segment, invariants, parts: this.readBlocks(token.tokens ?? []) };
    }
    if (type === 'table') return this.readTable(token as Tokens.Table);
    const kind = type === 'heading' ? `heading ${'#'.repeat(token.depth)}` : 'paragraph';
    return this.readProse(kind, [token], raw, this.readKeywords(token));
  }

  private readKeywords(token: Token): string[] {
    const { type, raw } = token;
    if (isMoreHeading(token)) return [raw.trim()];
    const pattern = keywords[this.kind];
    if (!pattern || type === 'text') return [];
    return [...(raw.match(pattern) ?? []), ...(this.headings?.read(raw) ?? [])];
  }

  private readTable({ header, rows, raw }: Tokens.Table): Segment {
    const table = this.locate('table', raw);
    const parts = [header, ...rows].map((cells, index) => {
      this.line = table.line + index + Math.sign(index);
      const nonEmpty = cells.filter(({ text }) => text);
      const parts = nonEmpty.map(({ tokens }) => this.readProse('table cell', tokens));
      return { ...this.locate('table row'), parts };
    });
    return { ...table, parts };
  }

  private readFence(token: Tokens.Code): Segment {
    const fence = getFenceLanguage(token);
    const block = this.locate(`${fence || 'code'} block`, token.raw);
    if (fence === 'quiz') return { ...block, parts: this.attempt(() => this.readQuestions(token)) };
    if (fence === 'simulation') return { ...block, ...this.attempt(() => this.readScript(token)) };
    if (fence === 'diagram') {
      this.attempt(() => readDiagram(token.text, this.file, 'the diagram'));
      return block;
    }
    // Plain text may be an explanation, so only its numbers must match.
    if (!fence || fence === 'text')
      return { ...block, invariants: [...new Set(token.text.match(/\d+/g))].sort() };
    const parts = token.text
      .split('\n')
      // A comment beside a command explains it, so it may be translated.
      .map((code) => (fence === 'sh' ? code.replace(/ {2,}# .*/, '  #') : code))
      .map((code, i) => ({ kind: 'line of code', line: block.line + i + 1, invariants: [code] }));
    return { ...block, parts };
  }

  private readQuestions({ text }: Tokens.Code): Segment[] {
    return readQuiz(text, this.file, 'the quiz').map(
      ({ id, checkpoint, bug, question, choices }) => ({
        ...this.readProse('question', lex(question), `id: ${id}`, [
          `id: ${id}`,
          ...(checkpoint ? ['checkpoint: true'] : []),
          ...(bug ? [`exercise: ${bug.exercise}`, `output: ${bug.output}`] : []),
        ]),
        parts: choices.map(({ text, why, correct, mutant }) => {
          this.line += 1;
          const invariants = [
            ...(correct ? ['correct: true'] : []),
            ...(mutant ? [`mutant: ${mutant}`] : []),
          ];
          return this.readProse('choice', lex(`${text}\n\n${why}`), 'text:', invariants);
        }),
      }),
    );
  }

  /** An experiment must do the same thing, and have the same answers, in every language. */
  private readScript({ text }: Tokens.Code): Pick<Segment, 'invariants' | 'parts'> {
    const { name, experiment } = readSimulation(text, this.file, 'the simulation');
    const format = (inputs: readonly SimulationInput[]) =>
      inputs.map((input) => (input.do === 'step' ? 'step' : input.id)).join(' ');
    const parts = (experiment?.tasks ?? []).map(({ moves, prediction }) => {
      this.line += 1;
      const answer =
        prediction && `answer ${prediction.answer + 1} of ${prediction.options.length}`;
      const invariants = [`do: ${moves.map(format).join(', ')}`, answer ?? 'no prediction'];
      return { ...this.locate('task', 'instruction:'), invariants };
    });
    return { invariants: [name, `setup: ${format(experiment?.setup ?? [])}`], parts };
  }

  private readProse(
    kind: string,
    tokens: readonly Token[],
    start = '',
    extraInvariants?: readonly string[] | null,
  ): Segment {
    const segment = this.locate(kind, start);
    const invariants = [
      ...new Set([...(extraInvariants ?? []), ...this.readInvariants(tokens)]),
    ].sort();
    return { ...segment, invariants, prose: toPlainText(tokens) };
  }

  private readInvariants(tokens: readonly Token[]): string[] {
    return tokens.flatMap((token): string[] => {
      if (token.type === 'codespan') return [`\`${token.text}\``];
      if (token.type === 'html') return token.raw.match(/<[^>]*>/g) ?? [];
      if (token.type === 'term') return [`[[${this.findTerm(token.text)}]]`];
      const inner =
        'tokens' in token && token.tokens ? this.readInvariants(token.tokens) : undefined;
      if (!inner && token.raw.includes('**'))
        this.addError(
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
    this.addError(`[[${word}]]`, 'is not in the glossary', 'use its `term`, or add it to `also`');
    return word;
  }

  /**
   * Marked tokens and YAML values have no line numbers, so this advances to the next line that
   * contains `start` and returns an empty segment at that line.
   */
  private locate(kind: string, start = '', isKey = false): Segment {
    const first = start.split('\n')[0]!.trim();
    const has = (line: string) =>
      isKey ? line.replace(/^[\s"'-]+/, '').startsWith(first) : line.includes(first);
    this.line += Math.max(0, this.lines.slice(this.line - 1).findIndex(has));
    return { kind, line: this.line, invariants: [] };
  }

  private attempt<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof AuthorError)) throw error;
      this.addError(error.field, error.problem, error.fix);
      return undefined;
    }
  }

  private addError(field: string, problem: string, fix: string): void {
    this.errors.push(new AuthorError(`${this.file}:${this.line}`, field, problem, fix));
  }
}
