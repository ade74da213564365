// An old Node must be able to load this file, to say that it's too old. It lacks the named exports.
import * as nodeModule from 'node:module';
import { getUserDirectory } from './user-directory.ts';

/**
 * Lets Node reuse compiled code between commands. The cache is in the user's own
 * directory, because other users can write to Node's default, the temporary directory.
 */
export function enableCompileCache(): void {
  try {
    const dir = getUserDirectory('cache');
    if (dir) nodeModule.enableCompileCache(dir);
  } catch {
    // The home directory is out of reach. Commands only start more slowly.
  }
}

/** Returns the environment that gives a worker thread a compile cache, if this thread has one. */
export function getCompileCacheEnv(): NodeJS.ProcessEnv {
  const dir = nodeModule.getCompileCacheDir();
  return dir ? { NODE_COMPILE_CACHE: dir } : {};
}
