import { toolFolders } from '../../../grader/index.ts';
import { getFileKind } from './entry.ts';
import { intakeLimits } from './intake-limits.ts';

/** Folders whose files only count if a solution imports them. */
const ignoredFolders =
  /^(?:\.(?!\.?$).*|node_modules|__MACOSX|dist|coverage|Feedback Attachment\(s\))$/;

/** Browsers and email clients append `.txt` to unknown file types. */
const typeScriptExtension = /\.ts(?:\.txt)?$/i;

/** Files that operating systems and platforms leave behind, which no one meant to submit. */
const systemFilePattern =
  /^(?:\.DS_Store|\.localized|\.(?:git)?keep|thumbs\.db|desktop\.ini|Icon\r|timestamp\.txt)$/i;

/** Placeholders that cloud drives leave when the real file is stored elsewhere. */
const placeholderPattern =
  /^\..+\.icloud$|\.(?:gdoc|gsheet|gslides|gdraw|gform|url|lnk|webloc|desktop)$/i;

/** Files that every workspace has besides the exercises. */
const workspaceFilePattern =
  /^(?:\..*|.*\.d\.ts|package(?:-lock)?\.json|tsconfig.*\.json|readme.*|license.*)$/i;

/** Text files that aren't work, unless they're named after an exercise. */
const notePattern =
  /\.(?:md|markdown|json|ya?ml|toml|ini|cfg|conf|lock|log|csv|html?|css|svg|map|sh)$/i;

/** Files that might be misnamed TypeScript: `a.txt`, `a.tsx`, `a.ts.bak`, `a`. */
const maybeTypeScript = /^[^.]+$|\.(?:txt|[cm]?jsx?|tsx|[cm]ts)$|\.ts\W/i;

/**
 * What to do with a path in a submission: keep it, inspect it because it might be TypeScript, or
 * reject it with a reason. Anything else is categorized as a note, another ungradable file such as
 * an essay, or a system file.
 */
export type PathClassification =
  | { readonly keep: string }
  | { readonly inspect: string }
  | { readonly category: 'note' | 'other' | 'system' }
  | { readonly reject: string };

/**
 * Classifies a path from an archive or a repository. Only plain relative paths to `.ts` files and
 * archives are kept.
 */
export function classifyPath(name: string): PathClassification {
  const parts = name.replace(/^(?:\.\/)+/, '').split('/');
  const file = parts.at(-1)!;
  if (file === '' || systemFilePattern.test(file)) return { category: 'system' };
  if (isInIgnoredFolder(name)) return { category: 'note' };
  const problem = validatePath(name, parts);
  if (problem) return { reject: problem };
  if (placeholderPattern.test(file)) return { reject: placeholderAdvice };
  if (workspaceFilePattern.test(file)) return { category: 'note' };
  const kind = getFileKind(file);
  const path = parts.join('/').normalize('NFC');
  if (kind === 'packed') return { reject: unsupportedArchiveAdvice };
  if (kind !== 'unknown') return { keep: path.replace(typeScriptExtension, '.ts') };
  if (isToolingFile(file)) return { category: 'note' };
  if (maybeTypeScript.test(file)) return { inspect: path };
  return { category: notePattern.test(file) ? 'note' : 'other' };
}

/** Returns the path under which a file is stored if it's imported, or null if it can't be. */
export function toImportablePath(name: string): string | null {
  // Older versions of `hand-in` packed the import `./lib/` as `lib//index.ts`.
  const path = name.replace(/^(?:\.\/)+/, '').replace(/(?<=\/)\/(?=index\.ts$)/, '');
  const parts = path.split('/');
  if (!path.endsWith('.ts') || parts.some((part) => toolFolders.has(part))) return null;
  return validatePath(path, parts) === null ? path.normalize('NFC') : null;
}

/** Returns whether a file is named like a test, a snapshot or a tool's configuration. */
export function isToolingFile(name: string): boolean {
  return /\.(?:test|spec|bench|config|setup|workspace)\.[cm]?[jt]s(?:\.snap)?$/.test(name);
}

/** Returns whether a path is inside a folder such as `node_modules`. */
export function isInIgnoredFolder(name: string): boolean {
  const folders = name.split('/').slice(0, -1);
  return folders.some((part) => ignoredFolders.test(part));
}

/** The advice for an unsupported archive format. */
export const unsupportedArchiveAdvice =
  "this kind of archive isn't supported. Unpack it in place, or repack it as .zip";

const placeholderAdvice = "it's only a pointer to the file. Ask for the file itself";

/** Returns why a file can't be stored under this name, or null if it can. */
export function validatePath(
  name: string,
  parts: readonly string[] = name.split('/'),
): string | null {
  if (name.startsWith('/') || /^[A-Za-z]:/.test(name)) return "it's an absolute path";
  if (parts.includes('..')) return 'it points outside the submission';
  if (parts.some((part) => part === '' || part === '.')) return "it isn't a plain path";
  if (name.includes('\\')) return 'it contains a backslash';
  // biome-ignore lint/suspicious/noControlCharactersInRegex: detecting them is the point
  if (/[\u0000-\u001f\u007f]/.test(name)) return 'it contains control characters';
  if (name.length > intakeLimits.pathLength)
    return `it's longer than ${intakeLimits.pathLength} characters`;
  if (parts.some((part) => Buffer.byteLength(part) > intakeLimits.nameBytes))
    return `it has a name longer than ${intakeLimits.nameBytes} bytes`;
  if (parts.length > intakeLimits.depth)
    return `it's nested more than ${intakeLimits.depth} folders deep`;
  return null;
}
