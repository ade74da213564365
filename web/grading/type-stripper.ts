// The browser's replacement for grader/engine/submission/type-stripper.ts, because esbuild would be
// a 4 MB download. same-meaning.isolated.test.ts compares the two with each other and with vitest.
import { parser } from '@lezer/javascript';
import type { TransformOptions } from 'esbuild';
import { transform } from 'sucrase';
import type { MappedCode } from '../../grader/browser.ts';
import { CompileError } from './compile-error.ts';
import { insertText } from './insert-text.ts';
import { instrument } from './instrument.ts';
import { parseModule } from './parse-module.ts';
import { toCommonJs } from './to-commonjs.ts';

/** Exported only to match the original module. It's never thrown here. */
export class ParseTimeoutError extends Error {}

/**
 * Compiles TypeScript to instrumented CommonJS. Syntax errors are thrown in esbuild's format.
 */
export async function stripTypes(text: string, options: TransformOptions): Promise<MappedCode> {
  try {
    const stripped = restoreSemicolons(removeTypes(text, options.sourcefile ?? ''), text);
    rejectNamespaces(text);
    return instrument(toCommonJs(parseModule(stripped), options.define?.['import.meta'] ?? '{}'));
  } catch (error) {
    throw error instanceof CompileError ? toEsbuildError(error, text) : error;
  }
}

function removeTypes(text: string, file: string): MappedCode {
  try {
    const { code, sourceMap } = transform(text, {
      transforms: ['typescript'],
      disableESTransforms: true,
      filePath: file,
      sourceMapOptions: { compiledFilename: file },
    });
    return { code, map: JSON.stringify(sourceMap) };
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number; column: number } };
    throw new CompileError(message, loc?.line ?? 1, (loc?.column ?? 1) - 1);
  }
}

/**
 * In a file without semicolons, one guards a line such as `;[a, b] = [b, a]`. Sucrase removes it
 * along with a type that is declared on the line above.
 */
function restoreSemicolons(stripped: MappedCode, text: string): MappedCode {
  const sourceLines = text.split('\n');
  const insertions = [...stripped.code.matchAll(/[^\n]*\n?/g)]
    .filter(([line], i) => /^\s*[[(`]/.test(line) && /^\s*;/.test(sourceLines[i] ?? ''))
    .map(({ index }) => ({ offset: index, text: ';' }));
  return insertText(stripped, insertions);
}

/** Sucrase removes every namespace, which is only right if it holds nothing but types. */
function rejectNamespaces(text: string): void {
  if (!/\b(namespace|module)\s+[\p{ID_Continue}$.]+\s*\{/u.test(text)) return;
  const tree = parser.configure({ dialect: 'ts' }).parse(text);
  let namespace = { from: 0, to: 0 };
  tree.iterate({
    enter({ name, from, to }) {
      if (/^(Ambient|Interface|TypeAlias)Declaration$/.test(name)) return false;
      if (name === 'NamespaceDeclaration' && from >= namespace.to) namespace = { from, to };
      const isCode = /^(Variable|Function|Class|Enum)Declaration$|Statement$/.test(name);
      if (!isCode || from >= namespace.to) return true;
      const lines = text.slice(0, namespace.from).split('\n');
      throw new CompileError(namespaceMessage, lines.length, lines.at(-1)!.length);
    },
  });
}

const namespaceMessage =
  "the site can't run a namespace: move its contents to the top level, or use the installed course";

function toEsbuildError(error: CompileError, text: string): Error {
  const { message, line } = error;
  const lineText = text.split('\n')[line - 1] ?? '';
  const column = Buffer.byteLength(lineText.slice(0, error.column));
  return Object.assign(error, {
    errors: [{ text: message, location: { line, column, lineText } }],
  });
}
