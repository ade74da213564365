import { existsSync, lstatSync, readlinkSync } from 'node:fs';
import type { SystemFolders } from '../shim/rootfs/place.ts';

/** Where programs and their libraries lie, on all kinds of Linux. */
const folders = ['/usr', '/bin', '/sbin', '/lib', '/lib32', '/lib64', '/nix/store'];
/** What programs of these folders read: the tools behind Debian's alternatives, certificates, time zones. */
const settings = [
  '/etc/alternatives',
  '/etc/ssl',
  '/etc/pki',
  '/etc/ld.so.cache',
  '/etc/localtime',
];

/** The parts of this computer that containers see, read-only: its programs, and nothing of its people. */
export function systemFolders(): SystemFolders {
  const found = [...folders, ...settings].filter((path) => existsSync(path));
  const links = found.filter((path) => lstatSync(path).isSymbolicLink() && folders.includes(path));
  return {
    bound: found.filter((path) => !links.includes(path)),
    links: Object.fromEntries(links.map((path) => [path, readlinkSync(path)])),
  };
}
