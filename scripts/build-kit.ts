import { build } from 'esbuild';
import { courseRoot, courseVersion, kitModule } from '../grader/index.ts';

/** With the sandbox's polyfills, what runs under the grader also runs under Node and vitest. */
const entryPoint = `export * from './libraries/kit/index.ts';
import { installPolyfills } from './grader/boundary/realm/polyfills/install.ts';
installPolyfills();`;

/**
 * Bundles `course/kit` for workspaces. It isn't minified, because learners step into it, and it
 * doesn't depend on the machine, because they commit it. The first line tells an older course
 * version to leave the file alone.
 */
export async function buildKit(): Promise<void> {
  await build({
    absWorkingDir: courseRoot,
    stdin: { contents: entryPoint, resolveDir: courseRoot },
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
