import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readJson } from '../supervisor/store/read-json.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';

/** How many conformance checks a cluster passes, out of all that apply. */
export interface ConformanceScore {
  readonly passed: number;
  readonly all: number;
}

/** The checks aren't official, but existing workspaces have a file with this name. */
const getScorePath = (root: string) => join(root, '.course', 'cluster', 'official-score.json');

/** Saves the score of a run that covered all areas. */
export function saveScore(root: string, { passed, all }: ConformanceScore): void {
  mkdirSync(dirname(getScorePath(root)), { recursive: true, mode: 0o700 });
  replaceFile(getScorePath(root), JSON.stringify({ passed, all }));
}

/** Returns the last saved score, or undefined if there is none. */
export function readScore(root: string): ConformanceScore | undefined {
  return readJson(getScorePath(root)) as ConformanceScore | undefined;
}
