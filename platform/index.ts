// The public API for operating system and runtime differences.

export { atExit } from './at-exit.ts';
export { readBuildStamp } from './build-stamp.ts';
export { enableCompileCache, getCompileCacheEnv } from './compile-cache.ts';
export { copyTree } from './copy-tree.ts';
export { isNewerVersion } from './is-newer-version.ts';
export { lazy } from './lazy.ts';
export { lowerPriority } from './lower-priority.ts';
export { getPermissionFixCommand, suggestPermissionFix } from './permissions.ts';
export { removeTree } from './remove-tree.ts';
export { requireLocks } from './require-locks.ts';
export { quoteShellArg } from './shell-quote.ts';
export { sleep } from './sleep.ts';
export { nameSqliteError, withSqliteCodes } from './sqlite-error.ts';
export { sum } from './sum.ts';
export { createTempFolder, removeAtExit, removeTempFolder } from './temp-folder.ts';
export { UsageError } from './usage-error.ts';
export { getUserDirectory } from './user-directory.ts';
export { walkTree } from './walk-tree.ts';
export { windowsAdvice, windowsClusterFinding } from './windows/advice.ts';
export {
  splitWindowsArgs,
  withExecutableExtensions,
  withoutNpmDefaultEditor,
} from './windows/programs.ts';
export { enableRenameRetries } from './windows/retry-rename.ts';
export { isDeviceName, isWindows, toUrlPath } from './windows/windows.ts';
