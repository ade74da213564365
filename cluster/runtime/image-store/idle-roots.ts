import { existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { removeTree } from '../../../platform/index.ts';

/**
 * The unpacked roots that stopped clusters have left for the next one. A root moves in and out as a
 * whole, so it's never incomplete, and never deleted while a container uses it.
 */
export class IdleRoots {
  constructor(private readonly path: string) {}

  /** Moves a root here, unless it's on another file system. */
  put(root: string, imageId: string, hash: string): void {
    try {
      if (!existsSync(this.path)) mkdirSync(this.path);
      renameSync(root, join(this.path, getPrefix(imageId) + hash));
    } catch {
      // The next cluster unpacks the image again.
    }
  }

  /** Moves an image's roots into `folder`, and returns their names there. */
  take(imageId: string, folder: string): { name: string; hash: string }[] {
    const prefix = getPrefix(imageId);
    return this.#list().flatMap((name) => {
      if (!name.startsWith(prefix)) return [];
      try {
        renameSync(join(this.path, name), join(folder, name));
        return [{ name, hash: name.slice(prefix.length) }];
      } catch {
        // Another process has taken it, or the workspace has moved to another file system.
        return [];
      }
    });
  }

  removeAllBut(imageIds: readonly string[]): void {
    for (const name of this.#list()) {
      if (!imageIds.some((id) => name.startsWith(getPrefix(id)))) removeTree(join(this.path, name));
    }
  }

  #list(): string[] {
    return existsSync(this.path) ? readdirSync(this.path) : [];
  }
}

function getPrefix(imageId: string): string {
  return `${imageId.replace('sha256:', '')}-`;
}
