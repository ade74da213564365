import { accessSync, constants, existsSync, lstatSync, readlinkSync, statSync } from 'node:fs';
import type { SystemFolders } from '../shim/rootfs/pod-layout.ts';

/** Where Linux distributions keep programs and libraries. */
const folders = ['/usr', '/bin', '/sbin', '/lib', '/lib32', '/lib64', '/nix/store'];
/**
 * Configuration that those programs read: Debian's alternatives, certificates and the time zone.
 */
const configFolders = ['/etc/alternatives', '/etc/ssl', '/etc/pki'];
const configFiles = ['/etc/ld.so.cache', '/etc/localtime'];

/** Returns the host directories that containers see, read-only: system programs, but no user data. */
export function findSystemFolders(): SystemFolders {
  const existing = [...folders, ...configFolders].filter((path) => existsSync(path));
  const links = existing.filter(
    (path) => lstatSync(path).isSymbolicLink() && folders.includes(path),
  );
  return {
    bound: existing.filter((path) => !links.includes(path)),
    links: Object.fromEntries(links.map((path) => [path, readlinkSync(path)])),
  };
}

/**
 * Lists the single files that containers see. Each Pod gets a copy, because the host updates them
 * by replacing them, and Linux can't mount a file again once it has been replaced.
 */
export function listConfigFiles(): string[] {
  return configFiles.filter(isReadableFile);
}

function isReadableFile(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
