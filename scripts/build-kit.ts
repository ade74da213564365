import { build } from 'esbuild';
import { courseRoot, courseVersion, kitModule } from '../grader/index.ts';

/**
 * Bundles `course/kit` for workspaces. It isn't minified, because learners step into it, and it
 * doesn't depend on the machine, because they commit it. The first line tells an older course
 * version to leave the file alone.
 */
export async function buildKit(): Promise<void> {
  await build({
    absWorkingDir: courseRoot,
    entryPoints: ['libraries/kit/index.ts'],
    outfile: kitModule,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    charset: 'utf8',
    banner: {
      js: `// course/kit ${courseVersion}
// Generated for Node and vitest. Keep it in git, but don't edit it: the course overwrites it, and
// grades with its own copy. For documentation, run "npx course types NAME".`,
    },
  });
}
