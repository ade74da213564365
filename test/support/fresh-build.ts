// Code that needs a file in dist/ gets its path from built-file.ts. Tests alias that module to this
// one, which rebuilds first, so they never see a stale build.
import { execFileSync } from 'node:child_process';
import { courseRoot } from '../../grader/course-root.ts';

execFileSync(process.execPath, ['scripts/build-when-old.mjs'], { cwd: courseRoot });

// Omitting `.ts` keeps the alias from matching again.
export * from '../../grader/bundle/built-file';
