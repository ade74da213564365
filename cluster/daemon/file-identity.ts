import { realpathSync, statSync } from 'node:fs';

/**
 * The path and inode of a file or directory. A moved file keeps its inode, while a copy has both a
 * new path and a new inode.
 */
export interface FileIdentity {
  readonly path: string;
  readonly inode: number;
}

export function getFileIdentity(path: string): FileIdentity {
  return { path: realpathSync(path), inode: statSync(path).ino };
}

/** Checks whether a file is a copy of the one recorded in `original`. */
export function isCopyOf({ path, inode }: FileIdentity, original: FileIdentity): boolean {
  // A new inode alone isn't enough, because some network drives renumber their inodes.
  return path !== original.path && inode !== original.inode;
}
