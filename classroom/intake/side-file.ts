import { decodeName } from './file-name.ts';
import { decodeText } from './find-work/decode-text.ts';

/** A file of a download that is no work to grade. It can still tell of work: a receipt, a list, a note. */
export interface SideFile {
  readonly name: string;
  /** Null where it has none, or too much. A workbook comes as CSV. */
  readonly text: string | null;
}

/** Those of systems, editors and workspaces, and what the course writes or reads itself. They are never opened. */
const harmlessFiles =
  /^(?:\.(?:_.*|DS_Store|localized|git\w*|keep|editorconfig|\w+(?:rc|ignore)(?:\.\w+)?|~lock.*)|~\$.*|thumbs\.db|desktop\.ini|Icon\r|package-lock\.json|tsconfig.*|.*\.(?:d\.ts|lock|map)|pnpm-lock\.yaml|biome\.json|license.*|assignment\.json|hand-in\.txt|submission_metadata\.yml)$/i;
const harmlessFolders =
  /(?:^|\/)(?:node_modules|__MACOSX|dist|examples|feedback[^/]*|\.(?:git\w*|course|vscode|idea|cache|yarn|npm|devcontainer))(?:\/|$)/i;

/** Whether a file or folder is known to change no grade. */
export function isHarmless(path: string): boolean {
  const folders = path.slice(0, path.lastIndexOf('/') + 1);
  return harmlessFiles.test(path.slice(folders.length)) || harmlessFolders.test(folders);
}

/** A workspace's README and package.json, Sakai's time, Brightspace's list and Blackboard's receipt. They are searched, but nobody needs to hear of them. */
export function isExpected(path: string): boolean {
  return /(?:^|\/)(?:readme[^/]*|package\.json|timestamp\.txt)$|^index\.html$|_attempt_[\d-]+\.txt$/i.test(
    path,
  );
}

/** What a file says; null if it is no text. */
export function textOf(bytes: Buffer): string | null {
  const text = decodeText(bytes);
  if (text.includes('\0')) return null;
  return text.includes('\uFFFD') ? decodeName(bytes)[0]!.name : text.normalize();
}

/** Modules of TypeScript or JavaScript: a shell's `export PATH=` is none. */
const exportsSomething =
  /(?:^|>|&nbsp;)[ \t]*(?:export\s+(?:default|abstract|async|class|function|const|let|var|enum|type|interface|[{*])|(?:module\.)?exports\b)/m;

/** Whether a text holds a module, also within Markdown or HTML. */
export function holdsCode(text: string): boolean {
  return exportsSomething.test(text);
}
