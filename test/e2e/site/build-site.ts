import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    /** The directory of the freshly built site. */
    site: string;
  }
}

/** Builds the site into a directory. */
export function buildSite(site: string): void {
  const cwd = join(import.meta.dirname, '../../..');
  for (const args of [['scripts/build-when-old.mjs'], ['scripts/site.mjs', site]])
    execFileSync(process.execPath, args, { cwd });
}

/** Builds the site once for all site tests. */
export default function setUp(project: TestProject): () => void {
  const site = mkdtempSync(join(tmpdir(), 'course-site-'));
  buildSite(site);
  project.provide('site', site);
  return () => rmSync(site, { recursive: true, force: true });
}
