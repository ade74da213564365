// The browser's replacement for grader/engine/submission/type-stripper.ts. It uses sucrase, which
// is a fiftieth the size of esbuild's 4 MB download.
import type { TransformOptions } from 'esbuild';
import { transform } from 'sucrase';
import type { MappedCode } from '../../grader/browser.ts';
import { instrument } from './instrument.ts';

/** Exported only to match the original module. It's never thrown here. */
export class ParseTimeoutError extends Error {}

/**
 * Compiles TypeScript to instrumented CommonJS. Syntax errors are thrown in esbuild's format.
 */
export async function stripTypes(text: string, options: TransformOptions): Promise<MappedCode> {
  return instrument(strip(text, options.sourcefile ?? ''));
}

/** Leaves the first line empty for the header of the function that will wrap the code. */
function strip(text: string, file: string): MappedCode {
  try {
    const { code, sourceMap } = transform(text, {
      transforms: ['typescript', 'imports'],
      disableESTransforms: true,
      filePath: file,
      sourceMapOptions: { compiledFilename: file },
    });
    const map = { ...sourceMap, mappings: `;${sourceMap!.mappings}` };
    return { code: `\n${code}`, map: JSON.stringify(map) };
  } catch (error) {
    throw toEsbuildError(error as SucraseError, text);
  }
}

type SucraseError = Error & { readonly loc?: { readonly line: number; readonly column: number } };

function toEsbuildError(
  { message, loc = { line: 1, column: 1 } }: SucraseError,
  text: string,
): Error {
  const lineText = text.split('\n')[loc.line - 1] ?? '';
  const column = Buffer.byteLength(lineText.slice(0, loc.column - 1));
  const cleanMessage = message.replace(/^Error transforming .*?: | \(\d+:\d+\)$/g, '');
  const errors = [{ text: cleanMessage, location: { line: loc.line, column, lineText } }];
  return Object.assign(new Error(cleanMessage), { errors });
}
