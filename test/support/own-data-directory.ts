// Gives each test file its own data directory. Workspaces keep their backup copies there, and
// opening one looks at all the others, so a shared directory would make tests slower with every run.
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

// The course creates it when needed. If we did, a file whose tests are all skipped would leave it
// behind, because `afterAll` doesn't run there.
const dir = join(tmpdir(), `course-data-${randomUUID()}`);
process.env.XDG_DATA_HOME = dir;
afterAll(() => rmSync(dir, { recursive: true, force: true, maxRetries: 3 }));
