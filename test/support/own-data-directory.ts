// Gives each test file its own data directory. Workspaces keep their backup copies there, and
// opening one looks at all the others, so a shared directory would make tests slower with every run.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

const dir = mkdtempSync(join(tmpdir(), 'course-data-'));
process.env.XDG_DATA_HOME = dir;
afterAll(() => rmSync(dir, { recursive: true, force: true, maxRetries: 3 }));
