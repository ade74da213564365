import assert from 'node:assert';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createProject } from '../../../cluster/goals/concierge/project.ts';
import { courseRoot } from '../../../grader/index.ts';
import type { Variant } from './variants.ts';

/** Puts the model solution in a project, with these edits and our own copy of its client. */
export function writeController(dir: string, edits: Variant['edits'] = []): string {
  let code = readFileSync(
    join(courseRoot, 'cluster/goals/concierge/solution/controller.ts'),
    'utf8',
  );
  for (const [find, replacement] of edits) {
    assert(code.includes(find), `The model solution doesn't contain: ${find}`);
    code = code.replace(find, () => replacement);
  }
  createProject(dir);
  writeFileSync(join(dir, 'controller.ts'), code);
  writeFileSync(join(dir, 'package.json'), '{ "type": "module" }');
  try {
    symlinkSync(join(courseRoot, 'node_modules'), join(dir, 'node_modules'));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
  return dir;
}
