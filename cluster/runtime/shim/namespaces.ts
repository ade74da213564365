import { spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import type { Command, Rootfs, User } from './messages.ts';
import { bindShell } from './rootfs/bind-shell.ts';
import { aliasProgram, createUser } from './rootfs/enter-rootfs.ts';
import { bindSystemFolders, type SystemFolders } from './rootfs/pod-layout.ts';
import { startCat } from './start-cat.ts';

/** The files that stand for the namespaces that a command joins. */
export interface NamespacePaths {
  readonly pid: string;
  readonly user: string;
}

/** The first process in a PID namespace. */
export interface Init {
  /** Its PID in the Pod. */
  readonly pid: number;
  /** Absent unless it runs in one of the container's user namespaces. */
  readonly user?: User | undefined;
}

/**
 * The namespaces of an isolated Pod's containers. Each has a PID namespace of its own, unless its
 * spec asks to share one. Within that, each user has a user namespace. So processes of the same
 * user can inspect each other through /proc, as in a real container, but can't inspect the shim's.
 */
export class Namespaces {
  readonly #system: SystemFolders;
  /** By the name of a running container. */
  readonly #inits = new Map<string, Init>();
  /** By the PID namespace's owner, the user and the group. */
  readonly #userNamespaces = new Map<string, Promise<string>>();
  #pause: Promise<Init> | undefined;

  constructor(system: SystemFolders) {
    this.#system = system;
  }

  /** Returns the namespaces that a command joins, or undefined if it creates its own. */
  async find(rootfs: Rootfs, { isMain, user }: Command): Promise<NamespacePaths | undefined> {
    const { container, sharesProcesses, targetContainer } = rootfs;
    if (isMain && !sharesProcesses && !targetContainer) return undefined;
    const owner = sharesProcesses ? '' : (targetContainer ?? container);
    const init = sharesProcesses ? await this.#startPause() : this.#inits.get(owner);
    if (!init) throw new Error(`container "${owner}" is not running`);
    const isSameUser = init.user?.uid === user.uid && init.user.gid === user.gid;
    const folder = `/proc/${init.pid}/ns`;
    return {
      pid: `${folder}/pid`,
      user: isSameUser ? `${folder}/user` : await this.#findUserNamespace(owner, user),
    };
  }

  /** Records the PID namespace that a container has created. */
  add(container: string, init: Init): void {
    this.#inits.set(container, init);
  }

  remove(container: string): void {
    this.#inits.delete(container);
  }

  #startPause(): Promise<Init> {
    this.#pause ??= startPause(this.#system);
    // On a busy host, the next attempt may succeed.
    this.#pause.catch(() => {
      this.#pause = undefined;
    });
    return this.#pause;
  }

  #findUserNamespace(owner: string, user: User): Promise<string> {
    const key = [owner, user.uid, user.gid].join();
    const path = this.#userNamespaces.get(key) ?? createUserNamespace(this.#system, user);
    this.#userNamespaces.set(key, path);
    path.catch(() => this.#userNamespaces.delete(key));
    return path;
  }
}

/** Reads the PID that bubblewrap writes to its `--info-fd`. */
export async function readChildPid(info: Readable): Promise<number> {
  return ((await json(info)) as { 'child-pid': number })['child-pid'];
}

/**
 * Starts PID 1 for `shareProcessNamespace`. It only has to wait, which `grep` does on an input that
 * never comes. Linux reaps the children of a process that ignores SIGCHLD.
 */
async function startPause(system: SystemFolders): Promise<Init> {
  const args = [
    ...['--unshare-pid', '--as-pid-1', '--cap-drop', 'ALL', '--info-fd', '3'],
    ...[...bindSystemFolders(system), ...bindShell(), ...aliasProgram('grep', '/pause')],
    ...['sh', '-c', 'trap "" CHLD; exec /pause ""'],
  ];
  const { stdio } = spawn('bwrap', args, {
    stdio: ['pipe', 'ignore', 'ignore', 'pipe'],
    env: { PATH: process.env.PATH },
  }).on('error', () => {});
  return { pid: await readChildPid(stdio[3] as Readable) };
}

/** The shim keeps the namespace open, so it needs no process once it has been created. */
async function createUserNamespace(system: SystemFolders, user: User): Promise<string> {
  const cat = await startCat(['bwrap', ...createUser(user), ...bindSystemFolders(system)]);
  const fd = openSync(`/proc/${cat.pid}/ns/user`, 'r');
  cat.stop();
  return `/proc/self/fd/${fd}`;
}
