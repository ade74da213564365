import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { acquireClusterLock, type ClusterLock } from './cluster-lock.ts';
import { findLockHolder } from './find-lock-holder.ts';
import { getControlSocketPath } from './running-record.ts';

let root: string;
let folder: ClusterFolder;
let lock: ClusterLock | undefined;
const servers: Server[] = [];

function createFolder(name: string): ClusterFolder {
  const created = new ClusterFolder(join(root, name));
  mkdirSync(created.state, { recursive: true });
  return created;
}

async function listen(socket: string): Promise<void> {
  const server = createServer((connection) => connection.destroy());
  servers.push(server);
  await once(server.listen(socket), 'listening');
}

beforeEach(() => {
  root = createTempDir('holder-');
  vi.stubEnv('XDG_STATE_HOME', root);
  folder = createFolder('w');
});
afterEach(() => {
  lock?.release();
  lock = undefined;
  for (const server of servers.splice(0)) server.close();
  vi.unstubAllEnvs();
});

it('finds a daemon whose sockets were deleted, and makes it recreate them', async () => {
  lock = await acquireClusterLock(folder);
  const socket = getControlSocketPath(lock);
  lock.onPoll = () => {
    if (existsSync(socket)) return;
    mkdirSync(lock!.runFolder, { recursive: true });
    listen(socket);
  };
  rmSync(lock.runFolder, { recursive: true });
  expect(await findLockHolder(folder)).toMatchObject({ isReachable: true });
});

it('finds no holder for a copied workspace, but still finds the holder of a moved one', async () => {
  lock = await acquireClusterLock(folder);
  await listen(getControlSocketPath(lock));
  const copy = new ClusterFolder(join(root, 'copy'));
  cpSync(join(root, 'w'), join(root, 'copy'), { recursive: true });
  expect(await findLockHolder(copy)).toBeUndefined();
  renameSync(join(root, 'w'), join(root, 'moved'));
  expect(await findLockHolder(new ClusterFolder(join(root, 'moved')))).toMatchObject({
    isReachable: true,
  });
});

it('signals the daemon to exit when a stop file appears or its directory is deleted', async () => {
  lock = await acquireClusterLock(folder);
  const ended = new Promise((resolve) => {
    lock!.onStop = resolve;
  });
  writeFileSync(join(folder.path, 'stop'), '');
  expect(await ended).toEqual({});
  const endedAgain = new Promise((resolve) => {
    lock!.onStop = resolve;
  });
  rmSync(join(root, 'w'), { recursive: true });
  expect(await endedAgain).toEqual({ force: true });
});

it("ignores a lock from another host whose daemon doesn't respond", async () => {
  const lockInfo = { pid: process.pid, place: 'elsewhere', host: 'there', runFolder: '/none' };
  writeFileSync(folder.lockFile, JSON.stringify({ ...lockInfo, path: folder.lockFile, inode: 1 }));
  expect(await findLockHolder(folder)).toBeUndefined();
});

it.skipIf(process.platform !== 'linux')(
  'finds a daemon without a lock file by its open files',
  async () => {
    const staleRunFolder = join(root, 'course-gone');
    const copy = createFolder('copy');
    const log = openSync(join(folder.state, 'log.0'), 'a');
    const daemon = spawn('sleep', ['60'], { stdio: ['ignore', log, 'ignore'] });
    for (const target of [folder, copy]) {
      writeFileSync(target.running, JSON.stringify({ pid: daemon.pid, runFolder: staleRunFolder }));
    }
    const holder = await findLockHolder(folder);
    expect(holder).toMatchObject({
      isReachable: false,
      unreachableReason: expect.stringContaining(staleRunFolder),
    });
    expect(await findLockHolder(copy)).toBeUndefined();
    await holder!.stop({});
    await once(daemon, 'exit');
    expect(holder!.isAlive()).toBe(false);
    expect(await findLockHolder(folder)).toBeUndefined();
  },
);

it.skipIf(process.platform !== 'linux')(
  'finds such a daemon even if it closes another file during the scan',
  async () => {
    // Listing /proc/<pid>/fd briefly opens a descriptor of its own. Free some low numbers so that
    // it's listed before the log.
    const spares = Array.from({ length: 8 }, () => openSync(import.meta.filename, 'r'));
    const log = openSync(join(folder.state, 'log.0'), 'a');
    for (const spare of spares) closeSync(spare);
    const staleRunFolder = join(root, 'course-gone');
    writeFileSync(folder.running, JSON.stringify({ pid: process.pid, runFolder: staleRunFolder }));
    const holder = await findLockHolder(folder).finally(() => closeSync(log));
    expect(holder).toMatchObject({ isReachable: false });
  },
);
