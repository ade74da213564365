import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { replaceFile } from '../supervisor/store/replace-file.ts';

/** How much a cluster does of what the official tests ask for. */
export interface ConformanceScore {
  readonly passed: number;
  readonly all: number;
}

const pathIn = (root: string) => join(root, '.course', 'cluster', 'official-score.json');

/** Keeps what came of a check of all areas. */
export function keepScore(root: string, { passed, all }: ConformanceScore): void {
  mkdirSync(dirname(pathIn(root)), { recursive: true, mode: 0o700 });
  replaceFile(pathIn(root), JSON.stringify({ passed, all }));
}

/** What came of the last one; undefined when there was none. */
export function readScore(root: string): ConformanceScore | undefined {
  try {
    return JSON.parse(readFileSync(pathIn(root), 'utf8')) as ConformanceScore;
  } catch {
    return undefined;
  }
}
