import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { CompareFiles, Comparison, LineRange } from './comparison.ts';

const packageName = '@dodona/dolos-lib';
/**
 * Since npm 12, install scripts only run for approved packages. These three need theirs to compile.
 */
const allowScripts =
  'npm install-scripts approve @dodona/dolos-parsers tree-sitter tree-sitter-compat && npm rebuild';
const maxPassages = 20;
/** Shorter matches are likely to be coincidences. */
const minFingerprints = 2;

/**
 * The part of the Dolos API that we use. It isn't a dependency of the course, because it compiles
 * native modules.
 */
interface Dolos {
  readonly Dolos: new (options: {
    language: string;
  }) => {
    analyze(
      files: object[],
      packageName: string,
      ignored: object,
    ): Promise<{ allPairs(): DolosPair[] }>;
  };
  readonly File: new (path: string, text: string) => object;
}

interface DolosPair {
  readonly leftFile: { readonly path: string };
  readonly rightFile: { readonly path: string };
  readonly similarity: number;
  buildFragments(minimum: number): { leftSelection: Region; rightSelection: Region }[];
}

/** Rows are zero-based. */
interface Region {
  readonly startRow: number;
  readonly endRow: number;
}

/**
 * Returns a comparison function backed by the Dolos plagiarism detector. Throws ClassInputError
 * with install instructions if it's missing.
 */
export async function createDolosComparer(from: string = process.cwd()): Promise<CompareFiles> {
  const { Dolos, File } = await loadDolos(from);
  return async (files, template) => {
    const dolos = new Dolos({ language: 'typescript' });
    const dolosFiles = files.map((file) => new File(file.name, file.text));
    const report = await dolos.analyze(dolosFiles, 'class', new File('template.ts', template));
    return report.allPairs().map(toComparison);
  };
}

async function loadDolos(from: string): Promise<Dolos> {
  const path = findDolos(join(from, 'here.js')) ?? findDolos(import.meta.url);
  if (path === undefined)
    throw new ClassInputError(
      `Comparing submissions requires the ${packageName} package, which isn't installed.`,
      `Install it where you run the course: npm install ${packageName}\nIt compiles native modules, so you need python3, make and a C++ compiler.\nIf npm says that it blocked install scripts, allow them: ${allowScripts}`,
    );
  try {
    return (await import(pathToFileURL(path).href)) as Dolos;
  } catch (error) {
    const [reason] = (error as Error).message.split('\n');
    throw new ClassInputError(
      `The ${packageName} package is installed, but its native modules haven't been built (${reason}).`,
      `npm 12 builds them only if you allow it: ${allowScripts}`,
    );
  }
}

function findDolos(from: string): string | undefined {
  try {
    return createRequire(from).resolve(packageName);
  } catch {
    return undefined;
  }
}

function toComparison(pair: DolosPair): Comparison {
  const passages = pair
    .buildFragments(minFingerprints)
    .map(({ leftSelection, rightSelection }) => {
      return { left: toLineRange(leftSelection), right: toLineRange(rightSelection) };
    })
    .sort((a, b) => length(b.left) - length(a.left))
    .slice(0, maxPassages);
  const { leftFile, rightFile, similarity } = pair;
  return { left: leftFile.path, right: rightFile.path, similarity, passages };
}

function toLineRange({ startRow, endRow }: Region): LineRange {
  return { from: startRow + 1, to: endRow + 1 };
}

function length({ from, to }: LineRange): number {
  return to - from;
}
