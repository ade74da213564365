import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Bundle, bundleSource, isUpToDate, readBuilt } from '../../grader/hosting.ts';
import { courseRoot } from '../../grader/index.ts';

/**
 * A program that runs in the core's process: its source file and its build output, relative to the
 * course's root.
 */
interface CoreProgram {
  /** Not included in the published package. */
  readonly source: string;
  readonly built: string;
}

/**
 * The core without its parts, the scheduler for a real cluster, and two lazily loaded modules: CEL
 * and the YAML parser.
 */
export const corePrograms = {
  core: {
    source: join('cluster', 'kubernetes', 'live', 'stage.ts'),
    built: join('dist', 'cluster', 'core.json.gz'),
  },
  joined: {
    source: join('cluster', 'kubernetes', 'joined', 'stage.ts'),
    built: join('dist', 'cluster', 'joined.json.gz'),
  },
  expressions: {
    source: join('cluster', 'kubernetes', 'apiserver', 'cel', 'compile.ts'),
    built: join('dist', 'cluster', 'expressions.json.gz'),
  },
  yaml: {
    source: join('cluster', 'kubernetes', 'yaml', 'read-yaml.ts'),
    built: join('dist', 'cluster', 'yaml.json.gz'),
  },
} satisfies Readonly<Record<string, CoreProgram>>;

/** Returns a program as CommonJS that imports only the kit. */
export async function readCoreCode(name: keyof typeof corePrograms = 'core'): Promise<string> {
  const { source, built: path } = corePrograms[name];
  const built = readBuilt<Pick<Bundle, 'code' | 'inputs'>>(path);
  const isCurrent = built && (!existsSync(join(courseRoot, source)) || isUpToDate(built));
  return isCurrent ? built.code : (await compileCore(join(courseRoot, source))).code;
}

/** The core's process has no Node.js modules. */
const browserAliases = { yaml: './node_modules/yaml/browser/index.js' };

/** Bundles a program with everything that it imports from the course, except the kit. */
export function compileCore(source: string): Promise<Bundle> {
  return bundleSource(source, ['course/kit', '#exercise/*'], {
    aliases: browserAliases,
    minify: true,
  });
}
