import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import { type AnyNode, type Node, type Position, type Program, parse } from 'acorn';
import type { MappedCode } from '../../grader/browser.ts';
import { CompileError } from './compile-error.ts';

/** JavaScript that is a valid ES module, with its syntax tree. */
export interface ParsedModule extends MappedCode {
  readonly program: Program;
  /** Every node of the program, with its parent. */
  readonly parents: ReadonlyMap<AnyNode, AnyNode>;
  /** The offsets at which a statement ends without a semicolon. */
  readonly missingSemicolons: readonly number[];
}

/**
 * Parses a file whose types have been removed. Sucrase accepts much that JavaScript doesn't, such as
 * a duplicate declaration, and a browser would report that without a line. Throws CompileError.
 */
export function parseModule(stripped: MappedCode): ParsedModule {
  const missingSemicolons: number[] = [];
  const program = parseProgram(stripped, (offset) => missingSemicolons.push(offset));
  const parents = new Map<AnyNode, AnyNode>(program.body.map((node) => [node, program]));
  for (const node of parents.keys()) {
    const problem = findProblem(node, parents);
    if (problem) throw createError(problem, node.loc!.start, stripped);
    for (const child of Object.values(node).flat()) {
      if (isNode(child)) parents.set(child, node);
    }
  }
  return { ...stripped, program, parents, missingSemicolons };
}

function parseProgram(stripped: MappedCode, onInsertedSemicolon: (at: number) => void): Program {
  try {
    return parse(stripped.code, {
      ecmaVersion: 'latest',
      sourceType: 'module',
      locations: true,
      ranges: true,
      onInsertedSemicolon,
    });
  } catch (error) {
    const { message, pos, loc } = error as SyntaxError & { pos: number; loc?: Position };
    const reason = describeNewerSyntax(stripped.code, pos) ?? message;
    throw createError(reason, loc ?? { line: 1, column: 0 }, stripped);
  }
}

/** Recognizes the syntax that TypeScript already has, and JavaScript doesn't yet. */
function describeNewerSyntax(code: string, offset: number): string | undefined {
  if (code[offset] === '@')
    return "the site can't run decorators: call the function yourself, or use the installed course";
  if (/\baccessor$/.test(code.slice(0, offset).trimEnd()))
    return "the site can't run `accessor` fields: remove the keyword, or use the installed course";
  return undefined;
}

/** Recognizes valid JavaScript that can't run here. */
function findProblem(node: AnyNode, parents: ParsedModule['parents']): string | undefined {
  const kind = node.type === 'VariableDeclaration' ? node.kind : '';
  const isAwait =
    node.type === 'AwaitExpression' ||
    (node.type === 'ForOfStatement' && node.await) ||
    kind === 'await using';
  // These are esbuild's words, which the caller replaces with an explanation.
  if (isAwait && isTopLevel(node, parents)) return 'Top-level await';
  if (kind.endsWith('using') && !('DisposableStack' in globalThis))
    return "this browser can't run `using`: write `try` and `finally`, or use the installed course";
  return undefined;
}

function isTopLevel(node: AnyNode, parents: ParsedModule['parents']): boolean {
  const parent = parents.get(node);
  return !parent || (!parent.type.includes('Function') && isTopLevel(parent, parents));
}

function isNode(value: unknown): value is AnyNode {
  return typeof (value as Node | null)?.type === 'string';
}

function createError(message: string, at: Position, { map }: MappedCode): CompileError {
  const { column } = originalPositionFor(new TraceMap(map), at);
  return new CompileError(message, at.line, column ?? 0);
}
