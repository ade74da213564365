// Stands for grader/engine/declared/declared-types.ts: the site has only stubs that the build has seen.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../exercises/index.ts';
import type { DeclaredExports } from '../../grader/browser.ts';
import { hashText, readBuilt } from '../../grader/browser.ts';

let byStub: Readonly<Record<string, DeclaredExports>> | undefined;

/** What the stub of an exercise declares of its exports. */
export function declaredTypes({ id, dir }: Exercise): DeclaredExports {
  byStub ??= readBuilt('dist/declared-types.json.gz');
  const types = byStub?.[hashText(readFileSync(join(dir, publicFiles.stub)))];
  if (!types) throw new Error(`The site was built without the types of ${id}. Build it again.`);
  return types;
}
