// Whoever needs a file of dist/ asks built-file.ts for its path. Tests get this in its place, so they never see an old build.
import { execFileSync } from 'node:child_process';
import { courseRoot } from '../../grader/course-root.ts';

execFileSync(process.execPath, ['scripts/build-when-old.mjs'], { cwd: courseRoot });

// Without `.ts`, the path is not replaced again.
export * from '../../grader/bundle/built-file';
