import { existsSync, lstatSync, readlinkSync } from 'node:fs';
import type { SystemFolders } from '../shim/rootfs/pod-layout.ts';

/** Where Linux distributions keep programs and libraries. */
const folders = ['/usr', '/bin', '/sbin', '/lib', '/lib32', '/lib64', '/nix/store'];
/**
 * Configuration that those programs read: Debian's alternatives, certificates and the time zone.
 */
const configPaths = [
  '/etc/alternatives',
  '/etc/ssl',
  '/etc/pki',
  '/etc/ld.so.cache',
  '/etc/localtime',
];

/** Returns the host paths that containers see, read-only: system programs, but no user data. */
export function findSystemFolders(): SystemFolders {
  const existing = [...folders, ...configPaths].filter((path) => existsSync(path));
  const links = existing.filter(
    (path) => lstatSync(path).isSymbolicLink() && folders.includes(path),
  );
  return {
    bound: existing.filter((path) => !links.includes(path)),
    links: Object.fromEntries(links.map((path) => [path, readlinkSync(path)])),
  };
}
