// This must work when the course fails to start, so it can't import learner/, which reads the
// course's files on import.
import * as v from 'valibot';
import { version as courseVersion } from '../../../package.json';
import { isNewerVersion } from '../../../platform/index.ts';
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

const infoPath = '.course/workspace.json';
const progressPath = '.course/progress.json';
const stubsDir = '.course/stubs/';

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
  const { files, skipped } = await readTextFiles(source);
  const hadProgress = files.has(progressPath);
  if (!hadProgress) addMissing(files, parseHiddenFiles(files.get(hiddenFilesPath)));
  files.delete(hiddenFilesPath);
  checkVersions(files);
  repair(files);
  validatePaths([...files.keys()]);
  if (!parseJson(ProgressSchema, files.get(progressPath)))
    return { files, skipped, progress: 'missing' };
  return { files, skipped, progress: hadProgress ? 'current' : 'as-downloaded' };
}

async function readTextFiles({
  sizes,
  read,
}: Source): Promise<{ files: Files; skipped: string[] }> {
  const { root, paths } = selectFiles([...sizes.keys()]);
  const smallPaths = paths.filter((path) => sizes.get(path)! <= maxFileBytes);
  const totalBytes = smallPaths.reduce((sum, path) => sum + sizes.get(path)!, 0);
  if (paths.length > maxFiles || totalBytes > maxTotalBytes) throw new LoadError('tooLarge');
  const files: Files = new Map();
  for (const [path, bytes] of await read(new Set(smallPaths))) {
    const text = decodeForEditor(bytes);
    if (!text.includes('\0')) files.set(path.slice(root.length), text);
  }
  const skipped = paths.map((path) => path.slice(root.length)).filter((path) => !files.has(path));
  return { files, skipped };
}

/** Decodes UTF-8 or UTF-16 to what the editor would save: no byte order mark, and LF line endings. */
function decodeForEditor(bytes: Uint8Array): string {
  return decodeText(bytes).replace(/\r\n?/g, '\n');
}

function checkVersions(files: Files): void {
  const info = parseJson(InfoSchema, files.get(infoPath));
  if (info && isNewerVersion(info.courseVersion, courseVersion))
    throw new LoadError('newerVersion', { detail: info.courseVersion });
  for (const file of [info, parseJson(ProgressSchema, files.get(progressPath))])
    if (file && !file.format.endsWith('/v1'))
      throw new LoadError('newerVersion', { detail: file.format });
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
  for (const [path, text] of additions) if (!files.has(path)) files.set(path, text);
}

function parseJson<T>(schema: v.GenericSchema<unknown, T>, text: string | undefined): T | null {
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  return result.success ? result.output : null;
}
