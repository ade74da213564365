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

/** Builds the site once for all the projects that need it. */
export default function buildSite(project: TestProject): (() => void) | undefined {
  if (project.getProvidedContext().site) return undefined;
  const site = mkdtempSync(join(tmpdir(), 'course-site-'));
  for (const args of [['scripts/build-when-old.mjs'], ['scripts/site.mjs', site]])
    execFileSync(process.execPath, args, { cwd: project.config.root });
  project.vitest.provide('site', site);
  return () => rmSync(site, { recursive: true, force: true });
}
