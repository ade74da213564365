import { findAncestor, functionPattern, type Node, type SourceFile } from '../traps/syntax-tree.ts';

/** A line of a file. Numbers start at 1. */
export interface NumberedLine {
  readonly number: number;
  readonly text: string;
}

/** An excerpt shows a function in full up to this many lines, and otherwise a part of this size. */
const maxFunctionLines = 44;

/** A file's lines with the comments blanked out, because a comment could give an answer away. */
export class SourceLines {
  private readonly code: string;
  private readonly lines: readonly string[];
  private readonly starts = [0];

  constructor({ text, nodes }: SourceFile) {
    let code = '';
    for (const { name, from, text: comment } of nodes)
      if (name.endsWith('Comment') && from >= code.length)
        code += text.slice(code.length, from) + comment.replace(/[^\n]/g, ' ');
    this.code = code + text.slice(code.length);
    this.lines = this.code.split('\n');
    for (const line of this.lines) this.starts.push(this.starts.at(-1)! + line.length + 1);
  }

  lineAt(offset: number): number {
    return this.starts.findIndex((start) => start > offset);
  }

  lastLineOf({ from, text }: Node): number {
    return this.lineAt(from + text.length);
  }

  /** Returns whether a node shares its first and last lines with no other code. */
  hasOwnLines(node: Node): boolean {
    return this.replace(node, '') === '';
  }

  text(line: number): string {
    return this.lines[line - 1]!.trimEnd();
  }

  /** Returns a node's line with that node replaced. */
  replace(node: Node, replacement: string): string {
    const head = this.code.slice(this.starts[this.lineAt(node.from) - 1], node.from);
    const tail = this.code.slice(node.from + node.text.length, this.starts[this.lastLineOf(node)]);
    return (head + replacement + tail).trimEnd();
  }

  /** Returns the non-empty lines of the functions around the nodes. Null marks omitted code. */
  excerpt(nodes: readonly Node[]): (NumberedLine | null)[] {
    const shown = new Set(
      nodes.flatMap((node) => [
        ...range(this.lineAt(node.from), this.lastLineOf(node)),
        ...this.listLinesAround(node),
      ]),
    );
    const all = this.lines.map((_, index) => ({ number: index + 1, text: this.text(index + 1) }));
    const filled = all.filter(({ text }) => text);
    return filled
      .flatMap((line, index) => {
        if (!shown.has(line.number)) return [];
        return shown.has(filled[index - 1]?.number ?? 0) ? [line] : [null, line];
      })
      .slice(1);
  }

  private listLinesAround(node: Node): number[] {
    const line = this.lineAt(node.from);
    let lines = [line];
    for (
      let outer = findAncestor(node, functionPattern);
      outer;
      outer = findAncestor(outer, functionPattern)
    ) {
      const [first, last] = [this.lineAt(outer.from), this.lastLineOf(outer)];
      if (last - first < maxFunctionLines) lines = range(first, last);
      else if (lines.length > maxFunctionLines / 4) return lines;
      else {
        const start = Math.max(
          first,
          Math.min(line - maxFunctionLines / 2, last - maxFunctionLines),
        );
        return [first, ...range(start, start + maxFunctionLines)];
      }
    }
    return lines;
  }
}

function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}
