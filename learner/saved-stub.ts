import { readFileSync } from 'node:fs';
import { UsageError } from '../platform/index.ts';
import { isSameCode } from '../text/index.ts';
import { t } from '../text/messages.ts';
import { unlessMissing } from './disk/disk-errors.ts';
import { learnerFile, savedStubPath, type Workspace } from './workspace.ts';

/**
 * Reads the saved copy of the stub that the learner started from. Throws UsageError if it's
 * missing.
 */
export function readSavedStub(
  workspace: Workspace,
  exercise: { readonly id: string; readonly file: string },
): Buffer {
  const stub = unlessMissing(() => readFileSync(savedStubPath(workspace, exercise)), null);
  if (stub) return stub;
  throw new UsageError(
    t('The stub for {id} is missing from the workspace {dir}.', {
      id: exercise.id,
      dir: workspace.dir,
    }),
    t("Run `npx course init '{dir}'` to restore missing files. It won't overwrite anything.", {
      dir: workspace.dir,
    }),
  );
}

/** Returns whether the learner's file still equals the stub, ignoring formatting. */
export function isUntouched(workspace: Workspace, exercise: { readonly file: string }): boolean {
  const [file, stub] = [learnerFile(workspace, exercise), savedStubPath(workspace, exercise)];
  return unlessMissing(
    () => isSameCode(readFileSync(file, 'utf8'), readFileSync(stub, 'utf8')),
    false,
  );
}
