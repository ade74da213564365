import { mkdtempDisposableSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { tarballName } from './install-markup.ts';

/**
 * Writes the `npm pack` tarball to the assets directory. That directory's name changes with its
 * contents, so npm's cache can't serve a stale one.
 */
export async function writePackedCourse(assets: string): Promise<void> {
  using folder = mkdtempDisposableSync(join(assets, 'pack-'));
  // Skip the build scripts: dist/ is up to date, and other processes may be reading it.
  await execa('npm', ['pack', '--ignore-scripts', '--pack-destination', folder.path]);
  renameSync(join(folder.path, readdirSync(folder.path)[0]!), join(assets, tarballName));
}
