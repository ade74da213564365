// This must work when the course fails to start, so it can't import learner/, which reads the
// course's files on import.
import * as v from 'valibot';
import { version as courseVersion } from '../../../package.json';
import { isNewerVersion, sum } from '../../../platform/index.ts';
import { decodeText } from '../../../text/index.ts';
import { hiddenFilesPath, parseHiddenFiles } from '../hidden-files.ts';
import type { WorkspaceSnapshot } from '../workspace-files.ts';
import { LoadError } from './load-error.ts';
import { selectFiles, validatePaths } from './select-files.ts';
import type { Source } from './sources.ts';

/** A workspace that's ready to replace the one in the browser. */
export interface LoadedWorkspace {
  readonly files: WorkspaceSnapshot;
  /** `as-downloaded` means that the progress came from the download's copy of the hidden files. */
  readonly progress: 'current' | 'as-downloaded' | 'missing';
  /** The learner's files that were left out because they're binary or too large. */
  readonly skipped: readonly string[];
}

type Files = Map<string, string>;

const maxFileBytes = 8 * 2 ** 20;
const maxTotalBytes = 32 * 2 ** 20;
const maxFiles = 5000;
/** The backup is a copy of many files, so the limits above don't apply to it. */
const maxBackupBytes = 256 * 2 ** 20;

const infoPath = '.course/workspace.json';
const progressPath = '.course/progress.json';
const sharedProgressFile = /^\.course-progress\/[^/]*\.json$/;
const stubsDir = '.course/stubs/';
const versionsDir = '.course/versions/';

const InfoSchema = v.object({
  format: v.pipe(v.string(), v.regex(/^course\/workspace\/v\d+$/)),
  id: v.string(),
  courseVersion: v.string(),
});
const ProgressSchema = v.object({
  format: v.pipe(v.string(), v.regex(/^course\/progress\/v\d+$/)),
});

/** Reads and validates the workspace in a zip file or a folder. Throws LoadError if it's unusable. */
export async function loadWorkspace(source: Source): Promise<LoadedWorkspace> {
  const workspace = selectWorkspace(source);
  const { files, skipped } = await readTextFiles(workspace);
  const hadProgress = listProgress(files).length > 0;
  const backup = files.has(progressPath) ? [] : [...(await readBackup(workspace))];
  addMissing(
    files,
    backup.filter(([path]) => !isSavedVersion(path)),
  );
  addMissing(files, await readSavedVersions(workspace, new Map([...backup, ...files])));
  checkVersions(files);
  repair(files);
  validatePaths([...files.keys()]);
  if (listProgress(files).length === 0) return { files, skipped, progress: 'missing' };
  return { files, skipped, progress: hadProgress ? 'current' : 'as-downloaded' };
}

/** Narrows a source to the files worth loading, with paths relative to the workspace. */
function selectWorkspace({ sizes, read }: Source): Source {
  const { root, paths } = selectFiles([...sizes.keys()]);
  return {
    sizes: new Map(paths.map((path) => [path.slice(root.length), sizes.get(path)!])),
    async read(wanted) {
      const files = await read(new Set([...wanted].map((path) => root + path)));
      return files.map(([path, bytes]) => [path.slice(root.length), bytes]);
    },
  };
}

async function readTextFiles({
  sizes,
  read,
}: Source): Promise<{ files: Files; skipped: string[] }> {
  const paths = [...sizes.keys()].filter(
    (path) => path !== hiddenFilesPath && !isSavedVersion(path),
  );
  const smallPaths = paths.filter((path) => sizes.get(path)! <= maxFileBytes);
  const totalBytes = sum(smallPaths.map((path) => sizes.get(path)!));
  if (paths.length > maxFiles || totalBytes > maxTotalBytes) throw new LoadError('tooLarge');
  const files: Files = new Map();
  for (const [path, bytes] of await read(new Set(smallPaths))) {
    const text = decodeForEditor(bytes);
    if (!text.includes('\0')) files.set(path, text);
  }
  return { files, skipped: paths.filter((path) => !files.has(path)) };
}

async function readBackup({ sizes, read }: Source): Promise<WorkspaceSnapshot> {
  if ((sizes.get(hiddenFilesPath) ?? 0) > maxBackupBytes) return new Map();
  const [file] = await read(new Set([hiddenFilesPath]));
  return parseHiddenFiles(file && decodeText(file[1]));
}

/**
 * Returns the saved versions in the source and among the `known` files, or none if they would push
 * the workspace over a limit. Their names are hashes of their bytes, so they're never normalized.
 */
async function readSavedVersions({ sizes, read }: Source, known: Files): Promise<Files> {
  const paths = [...sizes.keys()].filter((path) => isSavedVersion(path) && !known.has(path));
  const allSizes = [
    ...[...known.values()].map((text) => new TextEncoder().encode(text).length),
    ...paths.map((path) => sizes.get(path)!),
  ];
  if (allSizes.length > maxFiles || sum(allSizes) > maxTotalBytes) return new Map();
  const versions = new Map([...known].filter(([path]) => isSavedVersion(path)));
  const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  for (const [path, bytes] of await read(new Set(paths))) {
    try {
      versions.set(path, decoder.decode(bytes));
    } catch {
      // The browser stores files as text, which can't represent these bytes.
    }
  }
  return versions;
}

function isSavedVersion(path: string): boolean {
  return path.startsWith(versionsDir);
}

/** Parses the progress file and those that came with git. The course merges them when it starts. */
function listProgress(files: Files): { format: string }[] {
  return [...files]
    .filter(([path]) => path === progressPath || sharedProgressFile.test(path))
    .flatMap(([, text]) => parseJson(ProgressSchema, text) ?? []);
}

/** Decodes UTF-8 or UTF-16 to what the editor would save: no byte order mark, and LF line endings. */
function decodeForEditor(bytes: Uint8Array): string {
  return decodeText(bytes).replace(/\r\n?/g, '\n');
}

function checkVersions(files: Files): void {
  const info = parseJson(InfoSchema, files.get(infoPath));
  if (info && isNewerVersion(info.courseVersion, courseVersion))
    throw new LoadError('newerVersion', { detail: info.courseVersion });
  for (const file of [info, ...listProgress(files)]) {
    if (file && !file.format.endsWith('/v1'))
      throw new LoadError('newerVersion', { detail: file.format });
  }
}

/** Makes the repairs for which the installed course would suggest a command. */
function repair(files: Files): void {
  if (!parseJson(InfoSchema, files.get(infoPath))) {
    const info = { format: 'course/workspace/v1', id: crypto.randomUUID(), courseVersion };
    files.set(infoPath, JSON.stringify(info));
  }
  const stubs = [...files].filter(([path]) => path.startsWith(stubsDir) && path.endsWith('.ts'));
  addMissing(
    files,
    stubs.map(([path, text]) => [path.slice(stubsDir.length), text]),
  );
}

function addMissing(files: Files, additions: Iterable<[path: string, text: string]>): void {
  for (const [path, text] of additions) {
    if (!files.has(path)) files.set(path, text);
  }
}

function parseJson<T>(schema: v.GenericSchema<unknown, T>, text: string | undefined): T | null {
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  return result.success ? result.output : null;
}
