import { isToolingFile } from './classify-path.ts';

/**
 * A file in a download that isn't graded, but may have information about a submission: a receipt, a
 * list or a note.
 */
export interface SideFile {
  readonly name: string;
  /** Null if the file is binary or too large. A workbook is converted to CSV. */
  readonly text: string | null;
  /** Set if it isn't Unicode. Only the ASCII in `text` is right until `searchCodePages` has run. */
  readonly bytes?: Uint8Array;
  /** Set if it, or something in it, could affect a grade but may not be read. */
  readonly forbidden?: ForbiddenFile;
}

/** Something in the submissions directory that the teacher has no permission to read. */
export interface ForbiddenFile {
  readonly path: string;
  /** An unfinished sentence that says how to get access. */
  readonly fix: string;
}

/**
 * System, editor and workspace files, and those that the course itself reads or writes. They're
 * never opened.
 */
const irrelevantFiles =
  /^(?:\.(?:_.*|DS_Store|localized|git\w*|keep|editorconfig|\w+(?:rc|ignore)(?:\.\w+)?|~lock.*)|~\$.*|thumbs\.db|desktop\.ini|Icon\r|package-lock\.json|tsconfig.*|.*\.(?:d\.ts|lock|map)|pnpm-lock\.yaml|biome\.json|(?:agents|claude|gemini)\.md|license.*|assignment\.json|hand-in\.txt|submission_metadata\.yml)$/i;
const irrelevantFolders =
  /(?:^|\/)(?:node_modules|__MACOSX|lost\+found|dist|coverage|examples|feedback[^/]*|\.(?:git\w*|course(?:-progress|-bin)?|vscode|idea|cache|yarn|npm|devcontainer))(?:\/|$)/i;

/** Returns whether a file or folder is known not to affect any grade. */
export function isIrrelevantPath(path: string): boolean {
  const folders = path.slice(0, path.lastIndexOf('/') + 1);
  return (
    isToolingFile(path) ||
    irrelevantFiles.test(path.slice(folders.length)) ||
    irrelevantFolders.test(folders)
  );
}

const documentExtensions =
  /\.(?:docx?|odt|rtf|pages|pdf|gdoc|gslides|msg|pptx?|odp|key|xlsx?|ods|wps|png|jpe?g|gif|heic|webp|bmp|svg|mp4|mov)$/i;

/** Returns whether a file is named like a document, an image or a video, which the course can't read. */
export function isDocumentName(name: string): boolean {
  return documentExtensions.test(name);
}

/**
 * Matches a workspace's README and package.json, Sakai's timestamp, Brightspace's index and
 * Blackboard's receipts. They're searched, but not reported to the teacher.
 */
export function isExpectedFile(path: string): boolean {
  return /(?:^|\/)(?:readme[^/]*|package\.json|timestamp\.txt)$|^index\.html$|_attempt_[\d-]+\.txt$/i.test(
    path,
  );
}

/** Matches an export in a TypeScript or JavaScript module, but not a shell's `export PATH=`. */
const exportPattern =
  /(?:^|>|&nbsp;)[ \t]*(?:export\s+(?:default|abstract|async|class|function|const|let|var|enum|type|interface|[{*])|(?:module\.)?exports\b)/m;

/** Returns whether a text contains a module, even one embedded in Markdown or HTML. */
export function containsCode(text: string): boolean {
  return exportPattern.test(text);
}
