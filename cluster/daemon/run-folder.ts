import { mkdirSync, mkdtempSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { personalFolder } from '../../platform/index.ts';
import { controlSocket, removeRunFolder } from './running-record.ts';

/** Everywhere, the path of a socket can have so many bytes. */
const longestSocket = 103;

/**
 * Makes the folder for the sockets of a cluster that runs and for the files of its Pods. It lies in the person's own folder,
 * because computers clean `/tmp` after some days, and `/run/user` when the person logs out.
 */
export async function makeRunFolder(): Promise<string> {
  for (const place of [personalFolder('state'), tmpdir()]) {
    const folder = place && (await tryPlace(place));
    if (folder) return folder;
  }
  return mkdtempSync('/tmp/course-');
}

/** Undefined where a folder cannot be made, or has no room for sockets: some network drives have none. */
async function tryPlace(place: string): Promise<string | undefined> {
  let folder = '';
  try {
    mkdirSync(place, { recursive: true, mode: 0o700 });
    folder = mkdtempSync(join(place, 'course-'));
    await proveSocket(controlSocket({ runFolder: folder }));
    return folder;
  } catch {
    removeRunFolder(folder);
    return undefined;
  }
}

function proveSocket(path: string): Promise<void> {
  const server = createServer();
  return new Promise((resolve, reject) => {
    if (Buffer.byteLength(path) > longestSocket) throw new Error('the path is too long');
    server.once('error', reject).listen(path, () => server.close(() => resolve()));
  });
}
