import { dirname, resolve } from 'node:path';
import { suggestPermissionFix } from '../../../platform/index.ts';
import { classifyPath, isInIgnoredFolder } from './classify-path.ts';
import { type ForbiddenFile, isDocumentName, isIrrelevantPath } from './side-file.ts';

/** Control characters, and bytes that aren't UTF-8, can't be copied from a terminal. */
const unprintable = /[\p{Cc}\p{Cf}\p{Cs}]/u;

/** Describes a forbidden path in an entry. The fix covers the whole entry, which may have more. */
export function toForbiddenFile(path: string, entry: string): ForbiddenFile {
  if (unprintable.test(entry)) return toForbiddenFile(path, dirname(entry));
  return { path, fix: suggestPermissionFix(path, resolve(entry)) };
}

/**
 * Returns whether a file in a submission can only affect a grade if a solution imports it. A
 * folder's name must end in a slash.
 */
export function isDispensable(name: string): boolean {
  if (name.endsWith('/')) return isInIgnoredFolder(name) && isIrrelevantPath(name);
  return 'category' in classifyPath(name) && (isIrrelevantPath(name) || isDocumentName(name));
}

/** Returns whether any of these sources has a path in it that could lead to a file or folder. */
export function mayBeImported(name: string, sources: readonly Buffer[]): boolean {
  if (!/(?:\.ts|\/)$/.test(name)) return false;
  const parts = name.replace(/\.ts$|\/$/, '').split('/');
  return parts.some((part) => sources.some((source) => source.includes(`/${part}`)));
}
