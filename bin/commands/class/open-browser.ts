import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTempFolder, removeTempFolder } from '../../../platform/index.ts';

/** The command that opens a page, for platforms that always have a desktop. */
const openers: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer' };

/**
 * Opens a secret URL in the user's browser. Every user on a machine can see a process's arguments,
 * so the browser gets a redirect page that only this user can read. Returns a function that deletes
 * the page. Does nothing without a desktop.
 */
export function openBrowser(url: string): () => void {
  const { DISPLAY, WAYLAND_DISPLAY } = process.env;
  const opener = openers[process.platform];
  if (!opener && !DISPLAY && !WAYLAND_DISPLAY) return () => {};
  const folder = createTempFolder('course-mark-');
  const page = join(folder, 'open.html');
  writeFileSync(page, `<!doctype html><script>location.replace(${JSON.stringify(url)})</script>`, {
    mode: 0o600,
  });
  const child = spawn(opener ?? 'xdg-open', [page], { stdio: 'ignore', detached: true });
  // Failure is fine, because the caller also prints the URL.
  child.on('error', () => {});
  child.unref();
  return () => removeTempFolder(folder);
}
