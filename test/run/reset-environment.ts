// Runs before each test file, which shares its process with the files before it.
import { chmodSync, mkdtempSync } from 'node:fs';
import { join, sep } from 'node:path';
import { vi } from 'vitest';

vi.unstubAllEnvs();
vi.unstubAllGlobals();
vi.useRealTimers();

// Each file gets its own temporary and data directories. A class looks for other weeks beside its
// folder, and a workspace looks at the backups of all the others. With shared directories, a test's
// speed and results would depend on the tests before it.
const dir = mkdtempSync(process.env.COURSE_TEST_RUN_DIR + sep);
// Some tests run a command as another user.
chmodSync(dir, 0o1777);
process.env[process.platform === 'win32' ? 'TEMP' : 'TMPDIR'] = dir;
process.env.XDG_DATA_HOME = join(dir, 'course-data');
