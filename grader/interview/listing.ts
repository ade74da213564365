import { parseSource } from '../syntax/syntax-tree.ts';
import type { Program } from './program.ts';

/** A line of a student's file. Numbers start at 1. */
export interface ListingLine {
  readonly number: number;
  readonly text: string;
  /** True in a function that came with the stub. */
  readonly isProvided: boolean;
}

/** Lists a file's lines without imports, and without comments, which could give an answer away. */
export function createListing({ source, functions }: Program): ListingLine[] {
  let code = '';
  for (const { name, from, text } of parseSource(source).nodes)
    if (/Comment$|^ImportDeclaration$/.test(name) && from >= code.length)
      code += source.slice(code.length, from) + text.replace(/[^\n]/g, ' ');
  const provided = functions.filter(({ isProvided }) => isProvided).map(({ node }) => node.loc!);
  return (code + source.slice(code.length))
    .split('\n')
    .map((text, index) => ({
      number: index + 1,
      text: text.trimEnd(),
      isProvided: provided.some(({ start, end }) => start.line <= index + 1 && index < end.line),
    }))
    .filter(({ text }) => text);
}
