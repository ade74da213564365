import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    /** The directory of a site that was built from the current sources. */
    site: string;
  }
}

/** The only files that can't change the site. A hidden suite can, although it's named like a test. */
const testFilePattern = /^test\/|(?<!\/suite)\.test\.tsx?$/;

/** Builds the site for the projects that need it, unless an earlier run built the same sources. */
export default function buildSite({ config: { root }, vitest }: TestProject): void {
  const cache = join(root, 'node_modules', '.cache', 'test-site');
  const site = join(cache, hashSources(root));
  if (!existsSync(site)) {
    rmSync(cache, { recursive: true, force: true });
    const unfinished = join(cache, 'unfinished');
    for (const args of [['scripts/build-when-old.mjs'], ['scripts/site.mjs', unfinished]])
      execFileSync(process.execPath, args, { cwd: root });
    renameSync(unfinished, site);
  }
  vitest.provide('site', site);
}

function hashSources(root: string): string {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const paths = execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\0');
  const hash = createHash('sha256');
  for (const path of paths.sort()) {
    if (path === '' || testFilePattern.test(path) || !existsSync(join(root, path))) continue;
    hash.update(`\0${path}\0`).update(readFileSync(join(root, path)));
  }
  return hash.digest('hex').slice(0, 16);
}
