import { chmodSync, existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { removeTree } from '../../../platform/index.ts';
import type { HostFolder } from './host-folders.ts';

/**
 * A node's `emptyDir` volumes that are on disk, with one directory per Pod. They outlast the
 * machine, as they outlast a real node's reboot.
 */
export class EmptyDirs {
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  /** Returns the UIDs of the Pods that have volumes here. */
  listPods(): string[] {
    return existsSync(this.#path) ? readdirSync(this.#path) : [];
  }

  /** Returns a volume's directory, and creates it with this mode if it's new. */
  open(uid: string, name: string, mode: number): string {
    const path = this.#resolve(uid, name);
    if (mkdirSync(path, { recursive: true, mode: 0o700 })) chmodSync(path, mode);
    return path;
  }

  removePod(uid: string): void {
    try {
      removeTree(this.#resolve(uid));
    } catch (error) {
      // Without isolation, a stray process may still be writing. The next start tries again.
      console.error(`Couldn't delete the emptyDir volumes of the Pod ${uid}: ${error}`);
    }
  }

  /** The names come from the sandboxed core, so they mustn't be able to lead elsewhere. */
  #resolve(...names: string[]): string {
    const invalid = names.find((name) => !/^\w[\w.-]*$/.test(name));
    if (invalid !== undefined) throw new Error(`invalid volume path ${JSON.stringify(invalid)}`);
    return join(this.#path, ...names);
  }
}

/** Does for a Pod without isolation what mounting the volumes does for an isolated one. */
export function linkEmptyDirs(volumes: readonly HostFolder[]): void {
  for (const { source, target } of volumes) {
    mkdirSync(join(target, '..'), { recursive: true });
    if (!existsSync(target)) symlinkSync(source, target);
  }
}
