import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../../exercises/index.ts';

const known = new Map<string, ReadonlySet<string>>();

/** The lines of an exercise's stub, without their indentation. Those that mark a step are not among them: there is the place to write. */
export function readGivenLines({ dir }: Pick<Exercise, 'dir'>): ReadonlySet<string> {
  const lines = known.get(dir) ?? readLines(join(dir, publicFiles.stub));
  known.set(dir, lines);
  return lines;
}

function readLines(stub: string): ReadonlySet<string> {
  const text = existsSync(stub) ? readFileSync(stub, 'utf8') : '';
  const lines = text.split('\n').map((line) => line.trim());
  return new Set(lines.filter((line) => !line.includes('NotImplemented(')));
}
