// Solves the first checkpoint, an outage and an ending on reference solutions that log every call.
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect } from 'vitest';
import { ClusterFolder } from '../../../../cluster/daemon/cluster-folder.ts';
import { findCollectedLines } from '../../../../cluster/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { playOnFiles } from './play-scenario.ts';

/** The first line of a function or a method, as esbuild prints it. */
const functionStart = /^ *(?:export |static |get |function\*? )*([#\w]+)\(.*\) \{$/gm;
/** The size that the manual states. */
const maxBytes = 10_000_000;

function writeLoggingFiles(workspace: string, parts: readonly string[]): void {
  for (const { id, answerKey, file } of readCatalog(courseRoot)) {
    if (!parts.includes(id)) continue;
    const source = readFileSync(join(answerKey, 'reference.ts'), 'utf8');
    const { code } = transformSync(source, { loader: 'ts' });
    const logging = code.replace(functionStart, '$& console.log("called $1", ...arguments);');
    writeFileSync(join(workspace, file), logging);
  }
}

playOnFiles(['observatory', 'bookshop', 'cloakroom'], writeLoggingFiles, async (root) => {
  const folder = new ClusterFolder(root).console;
  const sizes = readdirSync(folder).map((name) => statSync(join(folder, name)).size);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(maxBytes);
  const lines = [...(await findCollectedLines(root, {})).read()];
  const calls = lines.filter(({ text }) => text.startsWith('called '));
  expect(new Set(calls.map(({ file }) => file)).size).toBeGreaterThan(5);
  expect(lines.some(({ text }) => text.startsWith('(over 500 lines'))).toBe(true);
});
