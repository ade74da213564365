import { getFileKind } from './entry.ts';
import { intakeLimits } from './intake-limits.ts';

/** Folders whose files are never a learner's work. */
const passedFolders = /^(?:\.(?!\.?$).*|node_modules|__MACOSX|dist|Feedback Attachment\(s\))$/;

/** Browsers and mail programs add `.txt` to what they do not know. */
const typeScript = /\.ts(?:\.txt)?$/i;

/** What computers and platforms leave in folders: nobody has handed it in. */
const traces =
  /^(?:\.DS_Store|\.localized|\.(?:git)?keep|thumbs\.db|desktop\.ini|Icon\r|timestamp\.txt)$/i;

/** Stand-ins that cloud drives leave where the file itself lies elsewhere. */
const placeholders =
  /^\..+\.icloud$|\.(?:gdoc|gsheet|gslides|gdraw|gform|url|lnk|webloc|desktop)$/i;

/** What every workspace holds beside the exercises. */
const usualFiles =
  /^(?:\..*|.*\.d\.ts|package(?:-lock)?\.json|tsconfig.*\.json|readme.*|license.*)$/i;

/** Texts that are no work of their own, unless they bear an exercise's name. */
const notes = /\.(?:md|markdown|json|ya?ml|toml|ini|cfg|conf|lock|log|csv|html?|css|svg|map|sh)$/i;

/** Files that can be TypeScript under another name: `a.txt`, `a.tsx`, `a.ts.bak`, `a`. */
const maybeTypeScript = /^[^.]+$|\.(?:txt|[cm]?jsx?|tsx|[cm]ts)$|\.ts\W/i;

/**
 * What a name in a submission comes to: a path to keep; one to look into, because it can be TypeScript; a note, which is worth
 * nothing; another file, such as an essay; a trace of some program; or a name that is refused and why.
 */
export type PathVerdict =
  | { readonly keep: string }
  | { readonly look: string }
  | { readonly is: 'note' | 'other' | 'trace' }
  | { readonly refuse: string };

/** Looks at a name as an archive or a repository gives it. Only plain relative paths to `.ts` files and to archives are kept. */
export function pathVerdict(name: string): PathVerdict {
  const parts = name.replace(/^(?:\.\/)+/, '').split('/');
  const file = parts.at(-1)!;
  if (file === '' || traces.test(file)) return { is: 'trace' };
  if (isPassedOver(name)) return { is: 'note' };
  const wrong = wrongWith(name, parts);
  if (wrong) return { refuse: wrong };
  if (placeholders.test(file)) return { refuse: placeholderAdvice };
  if (usualFiles.test(file)) return { is: 'note' };
  const kind = getFileKind(file);
  const path = parts.join('/').normalize('NFC');
  if (kind === 'packed') return { refuse: packedAdvice };
  if (kind !== 'unknown') return { keep: path.replace(typeScript, '.ts') };
  if (maybeTypeScript.test(file)) return { look: path };
  return { is: notes.test(file) ? 'note' : 'other' };
}

/** Whether a name lies in a folder such as `node_modules`. */
export function isPassedOver(name: string): boolean {
  const folders = name.split('/').slice(0, -1);
  return folders.some((part) => passedFolders.test(part));
}

/** What to do with an archive that is not opened here. */
export const packedAdvice =
  "this kind of archive isn't supported. Unpack it in place, or repack it as .zip";

const placeholderAdvice = "it's only a pointer to the file. Ask for the file itself";

function wrongWith(name: string, parts: readonly string[]): string | null {
  if (name.startsWith('/') || /^[A-Za-z]:/.test(name)) return "it's an absolute path";
  if (parts.includes('..')) return 'it points outside the submission';
  if (parts.some((part) => part === '' || part === '.')) return "it isn't a plain path";
  if (name.includes('\\')) return 'it contains a backslash';
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
  if (/[\u0000-\u001f\u007f]/.test(name)) return 'it contains control characters';
  if (name.length > intakeLimits.pathLength)
    return `it's longer than ${intakeLimits.pathLength} characters`;
  if (parts.some((part) => Buffer.byteLength(part) > intakeLimits.nameBytes))
    return `it has a name longer than ${intakeLimits.nameBytes} bytes`;
  if (parts.length > intakeLimits.depth)
    return `it's nested more than ${intakeLimits.depth} folders deep`;
  return null;
}
