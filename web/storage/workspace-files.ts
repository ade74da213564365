import { vol } from 'memfs';

/** The workspace's path in the in-memory file system. */
export const workspacePath = '/my-cluster';

/** File contents by workspace-relative path. */
export type WorkspaceSnapshot = ReadonlyMap<string, string>;

/** Directories that the course regenerates if they're missing. */
const regeneratedDirs = ['.course/types', '.course/tmp'];

/** Reads all the workspace files that need to be persisted. */
export function readWorkspace(): WorkspaceSnapshot {
  return new Map(vol.existsSync(workspacePath) ? readFolder('') : []);
}

/** Writes files into the workspace. If there are none, the workspace isn't created. */
export function writeWorkspace(files: WorkspaceSnapshot): void {
  vol.fromJSON(Object.fromEntries(files), workspacePath);
}

/**
 * Calls `onChange` after writes to the in-memory file system. It's deferred to a microtask, so it
 * never sees a half-finished operation.
 */
export function watchDisk(onChange: () => void): void {
  let isScheduled = false;
  vol.watch('/', { recursive: true }, () => {
    if (isScheduled) return;
    isScheduled = true;
    queueMicrotask(() => {
      isScheduled = false;
      onChange();
    });
  });
}

function readFolder(folder: string): [string, string][] {
  const names = vol.readdirSync(`${workspacePath}/${folder}`) as string[];
  const files = names
    .map((name) => folder + name)
    .filter((file) => !regeneratedDirs.includes(file));
  return files.flatMap((file) => {
    const path = `${workspacePath}/${file}`;
    const stats = vol.lstatSync(path);
    if (stats.isDirectory()) return readFolder(`${file}/`);
    return stats.isFile() ? [[file, vol.readFileSync(path, 'utf8') as string]] : [];
  });
}
