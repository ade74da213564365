// An operator may put its finalizer anywhere in the list, so a model solution can't rely on an index.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { nightly } from '../../../support/nightly.ts';
import { playOnFiles } from './play-scenario.ts';

function writeFiles(workspace: string, parts: readonly string[]): void {
  for (const { id, answerKey, file } of readCatalog(courseRoot)) {
    if (parts.includes(id)) cpSync(join(answerKey, 'reference.ts'), join(workspace, file));
  }
  const operator = join(workspace, 'controllers/operator.ts');
  const code = readFileSync(operator, 'utf8')
    .replace('[...finalizers, finalizer]', '[finalizer, ...finalizers]')
    // Waiting for the other finalizers keeps this one in first place.
    .replace('    this.#setEntry(site, undefined);', '    if (others?.length) return;\n$&');
  expect(code).toMatch(/\[finalizer, \.\.\.finalizers\].*others\?\.length/s);
  writeFileSync(operator, code);
}

describe('with an operator that puts its finalizer first', nightly, () => {
  playOnFiles(['florist'], writeFiles, async () => {});
});
