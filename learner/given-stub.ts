import { readFileSync } from 'node:fs';
import { UsageError } from '../platform/index.ts';
import { isSameCode } from '../text/index.ts';
import { unlessMissing } from './disk/disk-trouble.ts';
import { givenStub, learnerFile, type Workspace } from './workspace.ts';

/** Reads the stub as it was given to the learner. Throws UsageError when it never was, or was deleted. */
export function readGivenStub(
  workspace: Workspace,
  exercise: { readonly id: string; readonly file: string },
): Buffer {
  const stub = unlessMissing(() => readFileSync(givenStub(workspace, exercise)), null);
  if (stub) return stub;
  throw new UsageError(
    `The stub for ${exercise.id} is missing from the workspace ${workspace.dir}.`,
    `Run \`npx course init '${workspace.dir}'\` to restore missing files. It won't overwrite anything.`,
  );
}

/** Is the learner's file still the stub, apart from what a formatter changes? */
export function isUntouched(workspace: Workspace, exercise: { readonly file: string }): boolean {
  const [mine, stub] = [learnerFile(workspace, exercise), givenStub(workspace, exercise)];
  return unlessMissing(
    () => isSameCode(readFileSync(mine, 'utf8'), readFileSync(stub, 'utf8')),
    false,
  );
}
