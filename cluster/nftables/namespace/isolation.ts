import { readlinkSync } from 'node:fs';
import { networkInterfaces } from 'node:os';

/** Identifies this process's user and network namespaces. */
export function getNamespaceIds(): string[] {
  return ['user', 'net'].map((kind) => readlinkSync(`/proc/self/ns/${kind}`));
}

/**
 * Throws unless this process has left the host's namespaces for an unconfigured network. It looks
 * for addresses rather than devices, because some kernels put idle tunnels in every new namespace.
 */
export function requireIsolation(hostNamespaces: readonly string[]): void {
  const isNew = getNamespaceIds().every((id, i) => id !== (hostNamespaces[i] ?? id));
  if (!isNew || Object.keys(networkInterfaces()).length > 0)
    throw new Error("this isn't a new, empty network namespace, so no rules were loaded");
}
