// Decides whether a change to a solution is new work. It compares syntax trees, because `isSameCode`
// can't tell types from code, or see where a line break ends a statement.

import { join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type AnyNode, parse } from 'acorn';
import type { Exercise } from '../../../../exercises/index.ts';
import {
  findOrigin,
  listStubVersions,
  mergeStub,
  readStubHistory,
  stubHistoryFile,
} from '../../../../exercises/stub-updates/index.ts';
import { stripTypes } from '../../../../grader/hosting.ts';
import {
  courseRoot,
  MachineFault,
  maxFileBytes,
  type SourceTree,
} from '../../../../grader/index.ts';
import { decodeText, isSameCode } from '../../../../text/index.ts';
import { isProject } from '../../../inputs/assignment/project.ts';
import { hashBytes } from '../hash-tree.ts';

type Solution = ReturnType<SourceTree['readSolution']>;

/**
 * Returns whether two versions of a solution differ only in comments, formatting, types, and the
 * changes to the stub that `course update` merges in. A project can be in any language, so its files
 * have to be the same, byte for byte.
 */
export async function isSameSolution(
  older: Solution,
  newer: Solution,
  exercise: Exercise,
): Promise<boolean> {
  if (isProject(exercise))
    return isDeepStrictEqual(listProjectFiles(older), listProjectFiles(newer));
  const before = listTexts(older);
  const after = listTexts(newer);
  if (!before || !after || describeImports(older) !== describeImports(newer)) return false;
  for (let index = 1; index < before.length; index += 1) {
    if ((await hashSyntaxTree(before[index]!)) !== (await hashSyntaxTree(after[index]!)))
      return false;
  }
  const hash = await hashSyntaxTree(after[0]!);
  for (const text of listUpdatedTexts(before[0]!, exercise)) {
    if ((await hashSyntaxTree(text)) === hash) return true;
  }
  return false;
}

function listProjectFiles(project: Solution): unknown[] {
  const [entry] = project.keys();
  return Array.from(project, ([path, { content }]) => [relative(entry!, path), content]);
}

/** Returns null if the grader would reject a file, which removing its comments might fix. */
function listTexts(solution: Solution): string[] | null {
  const texts = [...solution.values()].flatMap(({ content }) =>
    content instanceof Error || content.length > maxFileBytes ? [] : decodeText(content),
  );
  return texts.length === solution.size ? texts : null;
}

/** Says which file each import leads to, wherever the solution is. */
function describeImports(solution: Solution): string {
  const paths = [...solution.keys()];
  return JSON.stringify(
    Array.from(solution.values(), ({ imports }) =>
      imports
        .filter(({ isTypeOnly }) => !isTypeOnly)
        .map(({ file, rejected }) => [paths.indexOf(file ?? ''), !rejected]),
    ),
  );
}

/** Yields a file as it is, and as an update to each newer stub would leave it. */
function* listUpdatedTexts(text: string, { file }: Exercise): Generator<string> {
  yield text;
  const stubs = listStubVersions(
    readStubHistory(join(courseRoot, 'exercises', stubHistoryFile)),
    file,
  );
  const origin = findOrigin(text, stubs.length > 0 ? stubs : [text]);
  for (const stub of stubs.slice(0, Math.max(0, stubs.indexOf(origin)))) {
    if (isSameCode(origin, stub, { ignoreComments: true })) continue;
    const merge = mergeStub(origin, text, stub);
    if (merge.kind === 'merged') yield merge.text;
  }
}

const hashes = new Map<string, string>();

async function hashSyntaxTree(text: string): Promise<string> {
  const key = hashBytes(text);
  if (!hashes.has(key)) hashes.set(key, hashBytes(await normalizeCode(text)));
  return hashes.get(key)!;
}

async function normalizeCode(text: string): Promise<string> {
  try {
    const { code } = await stripTypes(text, {
      loader: 'ts',
      tsconfigRaw: '{}',
      minifyWhitespace: true,
      logLevel: 'silent',
    });
    return JSON.stringify(
      parse(code, { ecmaVersion: 'latest', sourceType: 'module' }),
      omitFormatting,
    );
  } catch (error) {
    if (error instanceof MachineFault) throw error;
    // In code that doesn't parse, there's no telling what's a comment.
    return `invalid ${text.replaceAll('\r\n', '\n')}`;
  }
}

/** Leaves out the choices of style that esbuild preserves. It has already normalized the literals. */
function omitFormatting(key: string, value: unknown): unknown {
  if (key === 'start' || key === 'end' || typeof value === 'bigint') return undefined;
  if (Array.isArray(value)) return value.filter((node) => node?.type !== 'EmptyStatement');
  return value && typeof value === 'object' ? normalizeNode(value as AnyNode) : value;
}

function normalizeNode(node: AnyNode): unknown {
  switch (node.type) {
    case 'Literal':
      return node.regex ? [node.regex.pattern, [...node.regex.flags].sort()] : node;
    case 'Property':
    case 'PropertyDefinition':
    case 'MethodDefinition': {
      const { key, computed } = node;
      const name =
        key.type === 'Literal' ? String(key.value) : key.type === 'Identifier' && key.name;
      // `__proto__: x` sets the prototype, but its shorthand doesn't.
      return computed || !name || name === '__proto__'
        ? node
        : { ...node, key: name, shorthand: undefined };
    }
    case 'LogicalExpression':
      return { operator: node.operator, operands: listOperands(node, node.operator) };
    case 'BlockStatement': {
      const [only, ...others] = node.body.filter(({ type }) => type !== 'EmptyStatement');
      // Braces around one statement only matter if they limit the scope of a name.
      return only && others.length === 0 && !only.type.endsWith('Declaration')
        ? normalizeNode(only)
        : node;
    }
    case 'ImportDeclaration':
      return {
        ...node,
        specifiers: node.specifiers.toSorted((a, b) => (a.local.name < b.local.name ? -1 : 1)),
      };
    default:
      return node;
  }
}

/** Prettier rewrites `a && (b && c)` as `a && b && c`. */
function listOperands(node: AnyNode, operator: string): AnyNode[] {
  return node.type === 'LogicalExpression' && node.operator === operator
    ? [node.left, node.right].flatMap((side) => listOperands(side, operator))
    : [node];
}
