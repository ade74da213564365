import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, realpathSync, renameSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { getUserDirectory } from '../../platform/index.ts';
import { replaceManagedFile } from '../disk/replace-file.ts';
import { tryList, tryParseJson, tryRead } from '../disk/try-read.ts';
import { statePath } from '../state-path.ts';
import { hashContent } from '../versions/file-content.ts';
import { journalFolder, listLogs, storeFolder } from '../versions/object-store.ts';

// A mirror is named after a hash of its workspace's path, because the path is all that we know about
// a deleted workspace. The mirrors of earlier workspaces at the same path have a suffix.

const LabelSchema = v.object({
  /** Stays the same when a workspace is moved or restored. */
  id: v.string(),
  dir: v.string(),
  /** Set once the work continues in a workspace with a mirror of its own. */
  movedTo: v.optional(v.string()),
  /** Identifies the workspace's git repository, and with it any later clone. */
  repository: v.optional(v.object({ root: v.string(), origin: v.optional(v.string()) })),
  /** The state of `.git/` that `repository` was read from. */
  gitStamp: v.optional(v.number()),
});

/** Pairs a mirror with a `.course/` that has the same id. Older versions wrote no labels. */
export type MirrorLabel = v.InferOutput<typeof LabelSchema>;

const labelFile = 'mirror.json';

/** Reads the label of a mirror or a `.course/`. Returns null if it's missing or invalid. */
export function readLabel(folder: string): MirrorLabel | null {
  return tryParseJson(LabelSchema, tryRead(join(folder, labelFile)));
}

export function writeLabel(folder: string, label: MirrorLabel): void {
  replaceManagedFile(join(folder, labelFile), `${JSON.stringify(label)}\n`);
}

/** Returns the path of the current mirror for `dir`. Neither has to exist. */
export function getMirrorDir(dir: string): string | undefined {
  const root = getMirrorRoot();
  return root && join(root, hashContent(toRealPath(dir)).slice(0, 16));
}

/** Returns whether the workspace in `dir` continues the work in this mirror. */
export function ownsMirror(dir: string, mirror: string): boolean {
  const label = readLabel(mirror);
  if (!label) return hasSameProgress(mirror, dir);
  return !label.movedTo && label.id === readLabel(statePath(dir))?.id;
}

/** Lists the mirrors of every workspace that has been at `dir`, the best one to restore first. */
export function listMirrors(dir: string): string[] {
  const current = getMirrorDir(dir);
  if (current === undefined) return [];
  // A new start that never got as far as any code must not hide weeks of work.
  const rank = (mirror: string): number =>
    readLabel(mirror)?.movedTo ? -1 : Math.min(countExercises(mirror), 1);
  return tryList(dirname(current))
    .filter((mirror) => mirror.startsWith(current))
    .sort((a, b) => rank(b) - rank(a) || getSavedAt(b) - getSavedAt(a));
}

/** Lists all labeled mirrors on this computer. */
export function listLabels(): (MirrorLabel & { readonly mirror: string })[] {
  const root = getMirrorRoot();
  return (root ? tryList(root) : []).flatMap((mirror) => {
    const label = readLabel(mirror);
    return label ? { ...label, mirror } : [];
  });
}

/** Makes room for a new mirror. The current one is kept under another name unless it's empty. */
export function retireMirror(mirror: string): void {
  if (!existsSync(mirror)) return;
  if (readdirSync(mirror).every((name) => name === labelFile)) rmSync(mirror, { recursive: true });
  else renameSync(mirror, `${mirror}-${randomUUID()}`);
}

/** Returns when work was last saved to a mirror, in epoch ms, or 0 if it holds none. */
export function getSavedAt(mirror: string): number {
  const names = ['progress.json', storeFolder, 'history', 'backups'];
  const paths = names.map((name) => join(mirror, name)).filter(existsSync);
  return Math.max(0, ...paths.map((path) => statSync(path).mtimeMs));
}

/** Counts the exercises that have saved versions in a mirror or a `.course/`, in any format. */
export function countExercises(root: string): number {
  const logs = listLogs(root).filter((log) => log !== journalFolder);
  const legacy = tryList(join(root, 'history')).filter((path) => path.endsWith('.json'));
  return new Set([...logs, ...legacy.map((path) => basename(path, '.json'))]).size;
}

/** Returns whether the workspace in `dir` has the mirror's progress, or is one update ahead of it. */
export function hasSameProgress(mirror: string, dir: string): boolean {
  const progress = tryRead(join(mirror, 'progress.json'));
  const names = ['progress.json', 'progress.json.bak'];
  return progress !== null && names.some((name) => tryRead(statePath(dir, name)) === progress);
}

/** Resolves the symbolic links in a path whose last parts may no longer exist. */
export function toRealPath(path: string): string {
  if (existsSync(path)) return realpathSync(path);
  return dirname(path) === path ? path : join(toRealPath(dirname(path)), basename(path));
}

/** The site has no disk that outlives its workspace. */
function getMirrorRoot(): string | undefined {
  const folder = (process.platform as string) === 'browser' ? undefined : getUserDirectory('data');
  return folder && join(folder, 'workspaces');
}
