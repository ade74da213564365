import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { listModulePaths, maxFileBytes } from '../../grader/index.ts';

/** Tells one content of a file from the next without reading it; '' while there is no file. */
export function stampOf(path: string): string {
  const facts = statSync(path, { bigint: true, throwIfNoEntry: false });
  return facts ? `${facts.ino} ${facts.mtimeNs} ${facts.size}` : '';
}

/** The same for a file with all files of its own that it imports: they are graded together. '' while it is not there itself. */
export function stampWithImports(path: string): string {
  const stamps = new Map<string, string>();
  const waiting = [path];
  for (let file = waiting.pop(); file !== undefined && stamps.size < most; file = waiting.pop()) {
    if (stamps.has(file)) continue;
    const stamp = stampOf(file);
    stamps.set(file, stamp);
    if (stamp !== '') waiting.push(...importsOf(file, stamp));
  }
  return stamps.get(path) === '' ? '' : [...stamps].flat().join('\n');
}

/** As many as a grading reads. */
const most = 64;

const known = new Map<string, { readonly stamp: string; readonly imports: readonly string[] }>();

/** Where the imports of a file may lie; it is read again only when it has changed. */
function importsOf(file: string, stamp: string): readonly string[] {
  const before = known.get(file);
  if (before?.stamp === stamp) return before.imports;
  const imports = [...readText(file).matchAll(relativeImport)].flatMap(([, specifier]) =>
    listModulePaths(join(dirname(file), specifier!)),
  );
  known.set(file, { stamp, imports });
  return imports;
}

const relativeImport = /\b(?:from|import|require\()\s*['"](\.{1,2}\/[^'"\n]+)['"]/g;

/** Nothing for a file that is gone, cannot be read or is far too long: its grading will say so. */
function readText(file: string): string {
  try {
    return statSync(file).size > maxFileBytes ? '' : readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
