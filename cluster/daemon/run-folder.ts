import { mkdirSync, mkdtempSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getUserDirectory } from '../../platform/index.ts';
import { getControlSocketPath, removeRunFolder } from './running-record.ts';

/** The longest Unix socket path that works on every platform. */
const maxSocketPathBytes = 103;

/**
 * Creates the directory for a running cluster's sockets and Pod files. It prefers the user's state
 * directory, because `/tmp` is cleaned after a few days and `/run/user` at logout.
 */
export async function createRunFolder(): Promise<string> {
  for (const parent of [getUserDirectory('state'), tmpdir()]) {
    const folder = parent && (await tryCreateIn(parent));
    if (folder) return folder;
  }
  return mkdtempSync('/tmp/course-');
}

/**
 * Returns undefined if the directory can't be created or can't hold sockets, as on some network
 * drives.
 */
async function tryCreateIn(parent: string): Promise<string | undefined> {
  let folder = '';
  try {
    mkdirSync(parent, { recursive: true, mode: 0o700 });
    folder = mkdtempSync(join(parent, 'course-'));
    await checkCanListen(getControlSocketPath({ runFolder: folder }));
    return folder;
  } catch {
    removeRunFolder(folder);
    return undefined;
  }
}

function checkCanListen(path: string): Promise<void> {
  const server = createServer();
  return new Promise((resolve, reject) => {
    if (Buffer.byteLength(path) > maxSocketPathBytes) throw new Error('the path is too long');
    server.once('error', reject).listen(path, () => server.close(() => resolve()));
  });
}
