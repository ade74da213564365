import { readFileSync } from 'node:fs';

/**
 * Lists the mounted directories that the host has deleted since the Pod started. They're empty, even
 * if the host has created them again, and Linux rejects any attempt to mount them elsewhere.
 */
export function listDeletedFolders(folders: readonly string[]): string[] {
  const mounts = readFileSync('/proc/self/mountinfo', 'utf8');
  return folders.filter((path) => mounts.includes(`//deleted ${path} `));
}

/** Returns what to add to the error for a missing program, which may have been in one of them. */
export function explainDeletedFolders(folders: readonly string[]): string {
  const [deleted] = listDeletedFolders(folders);
  if (!deleted) return '';
  return `. This computer's ${deleted} was replaced after the Pod started. To use the new one, recreate the Pod, or run: npx course cluster down && npx course cluster up`;
}
