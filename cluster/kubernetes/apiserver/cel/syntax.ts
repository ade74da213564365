import { parse } from '@bufbuild/cel';

/** A part of an expression, as the library reads it. Settled by cel-spec proto/cel/expr/syntax.proto. */
export type Part = ReturnType<typeof parse>['expr'];

/** An expression that was read: its parts, and where they stand in the text. */
export interface Syntax {
  readonly text: string;
  readonly root: Part;
  readonly offsetOf: (part: Part) => number;
}

/** Throws Error for a text that is no expression. */
export function readSyntax(text: string): Syntax {
  try {
    const { expr: root, sourceInfo } = parse(text);
    const offsetOf = ({ id }: Part) => sourceInfo?.positions[String(id)] ?? 0;
    return { text, root, offsetOf };
  } catch (error) {
    const { message, location } = error as Error & { location?: { start: { offset: number } } };
    const why = message.replace(/^<input>:\d+:\d+: /, '');
    const more = /\.\?|\[\?/.test(text)
      ? ' (optional fields, `.?` and `[?]`, are not known here)'
      : '';
    throw new Error(pointTo(text, location?.start.offset ?? 0, `Syntax error: ${why}${more}`));
  }
}

/** A mistake with its place, as Go's library shows it. */
export function pointTo(text: string, offset: number, what: string): string {
  const before = text.slice(0, offset).split('\n');
  const column = before.at(-1)!.length;
  const line = text.split('\n')[before.length - 1]!;
  return `ERROR: <input>:${before.length}:${column + 1}: ${what}\n | ${line}\n | ${'.'.repeat(column)}^`;
}
