// Stands for grader/engine/submission/type-stripper.ts. esbuild would be a download of 4 MB, and sucrase is a fiftieth of that.
import type { TransformOptions } from 'esbuild';
import { transform } from 'sucrase';
import type { MappedCode } from '../../grader/browser.ts';
import { guardLoops } from './guard-loops.ts';

/** Never thrown here. */
export class ParseTimeoutError extends Error {}

/** Gives CommonJS with guarded loops. For a text that is not TypeScript, it throws what esbuild would. */
export async function stripTypes(text: string, options: TransformOptions): Promise<MappedCode> {
  return guardLoops(strip(text, options.sourcefile ?? ''));
}

/** The first line stays empty, for the head of the function that the code becomes. */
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
    throw asFailure(error as SucraseError, text);
  }
}

type SucraseError = Error & { readonly loc?: { readonly line: number; readonly column: number } };

function asFailure({ message, loc = { line: 1, column: 1 } }: SucraseError, text: string): Error {
  const lineText = text.split('\n')[loc.line - 1] ?? '';
  const column = Buffer.byteLength(lineText.slice(0, loc.column - 1));
  const said = message.replace(/^Error transforming .*?: | \(\d+:\d+\)$/g, '');
  const errors = [{ text: said, location: { line: loc.line, column, lineText } }];
  return Object.assign(new Error(said), { errors });
}
