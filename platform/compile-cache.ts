import * as nodeModule from 'node:module';
import { getUserDirectory } from './user-directory.ts';

/** Node 20 has neither function. */
const compileCache = nodeModule as {
  enableCompileCache?(dir: string): void;
  getCompileCacheDir?(): string | undefined;
};

/**
 * Lets Node 22 and later reuse compiled code between commands. The cache is in the user's own
 * directory, because other users can write to Node's default, the temporary directory.
 */
export function enableCompileCache(): void {
  try {
    const dir = getUserDirectory('cache');
    if (dir) compileCache.enableCompileCache?.(dir);
  } catch {
    // The home directory is out of reach. Commands only start more slowly.
  }
}

/** Returns the environment that gives a worker thread a compile cache, if this thread has one. */
export function getCompileCacheEnv(): NodeJS.ProcessEnv {
  const dir = compileCache.getCompileCacheDir?.();
  return dir ? { NODE_COMPILE_CACHE: dir } : {};
}
