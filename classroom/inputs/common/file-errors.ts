// Decides which errors of the file system a caller may carry on after. Any other, such as a full or
// failing disk, is this machine's problem and stops the command.
import { statSync } from 'node:fs';

/** From mildest to worst. A caller that tolerates one problem also tolerates those before it. */
const problems = ['missing', 'bad-path', 'forbidden'] as const;

/** `bad-path` is what the names and links in a submission can cause. */
export type FileProblem = (typeof problems)[number];

const errorCodes: Readonly<Record<FileProblem, readonly string[]>> = {
  missing: ['ENOENT', 'ENOTDIR'],
  'bad-path': ['EISDIR', 'EEXIST', 'ELOOP', 'ENAMETOOLONG', 'EINVAL', 'EILSEQ'],
  forbidden: ['EACCES', 'EPERM'],
};

function getFileProblem(error: unknown): FileProblem | undefined {
  const { code = '' } = error as NodeJS.ErrnoException;
  return problems.find((problem) => errorCodes[problem].includes(code));
}

/** Returns whether an error says that we have no permission for a path. */
export function isForbidden(error: unknown): error is Error & { readonly path: string } {
  return getFileProblem(error) === 'forbidden' && 'path' in (error as Error);
}

/** Returns null if an error is no worse than `worst`, and rethrows it otherwise. */
export function tolerate(worst: FileProblem, error: unknown): null {
  const problem = getFileProblem(error);
  if (problem && problems.indexOf(problem) <= problems.indexOf(worst)) return null;
  throw error;
}

/** Returns the result of `read`, or null if it fails with a problem no worse than `worst`. */
export function tryRead<Result>(worst: FileProblem, read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    return tolerate(worst, error);
  }
}

/** Like `existsSync`, but throws if it can't tell, as in a folder that we may not read. */
export function fileExists(path: string): boolean {
  return tryRead('missing', () => statSync(path)) !== null;
}
