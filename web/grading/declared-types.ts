// The browser's replacement for grader/engine/declared/declared-types.ts. The site only has stubs
// that were known at build time.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../exercises/index.ts';
import type { DeclaredExports } from '../../grader/browser.ts';
import { hashText, readBuilt } from '../../grader/browser.ts';

let typesByStubHash: Readonly<Record<string, DeclaredExports>> | undefined;

/** Returns the types that an exercise's stub declares for its exports. */
export function declaredTypes({ id, dir }: Exercise): DeclaredExports {
  typesByStubHash ??= readBuilt('dist/declared-types.json.gz');
  const types = typesByStubHash?.[hashText(readFileSync(join(dir, publicFiles.stub)))];
  if (!types) throw new Error(`The site was built without the types of ${id}. Build it again.`);
  return types;
}
