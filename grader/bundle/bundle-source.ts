import { dirname, join } from 'node:path';
import { courseRoot } from '../course-root.ts';
import { loadEsbuild, translateEsbuildError } from './esbuild.ts';
import { hashSource } from './hash.ts';

/** A TypeScript file and all its local imports, compiled to one CommonJS script. */
export interface Bundle {
  readonly code: string;
  /** The modules that the script requires from the program that runs it. */
  readonly externals: readonly string[];
  /** The hash of each source file, keyed by its path relative to the course root. */
  readonly inputs: Readonly<Record<string, string>>;
}

interface BundleOptions {
  /** Import specifiers to redirect to other files. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** Strips whitespace, which saves a third of the size. Use it for code that no one reads. */
  readonly minify?: boolean;
  /** Also returns a source map, whose paths are relative to the file's directory. */
  readonly sourceMap?: boolean;
}

/**
 * Bundles a TypeScript file. Imports listed in `external` remain `require` calls. Throws
 * MachineFault if esbuild can't run.
 */
export async function bundleSource(
  source: string,
  external: string[],
  { aliases = {}, minify = false, sourceMap = false }: BundleOptions = {},
): Promise<Bundle & { readonly sourceMap?: string }> {
  const { outputFiles, metafile } = await compile(() =>
    loadEsbuild().build({
      entryPoints: [source],
      absWorkingDir: courseRoot,
      bundle: true,
      write: false,
      metafile: true,
      format: 'cjs',
      platform: 'node',
      target: 'node26',
      // The script can only `require` its externals.
      supported: { 'dynamic-import': false },
      outfile: join(dirname(source), 'bundle.js'),
      sourcemap: sourceMap && 'external',
      sourcesContent: false,
      legalComments: 'none',
      minifyWhitespace: minify,
      logLevel: 'silent',
      external,
      alias: {
        ...aliases,
        '#cases': './grader/engine/random-cases.ts',
        '#lifelike': './grader/engine/lifelike.ts',
        '#cluster': './cluster/kubernetes/index.ts',
        '#nftables': './libraries/nftables/index.ts',
        '#simulation': './exercises/simulation/index.ts',
        '#small-cluster': './libraries/small-cluster/index.ts',
      },
      tsconfigRaw: '{}',
    }),
  );
  const output = Object.values(metafile.outputs).find(({ entryPoint }) => entryPoint);
  const getText = (suffix: string) => outputFiles.find(({ path }) => path.endsWith(suffix))!.text;
  const required = output!.imports.filter((each) => each.external).map(({ path }) => path);
  return {
    code: getText('.js'),
    ...(sourceMap && { sourceMap: getText('.map') }),
    externals: [...new Set(required)].sort(),
    inputs: Object.fromEntries(
      Object.keys(metafile.inputs).map((path) => [path, hashSource(path)]),
    ),
  };
}

/**
 * Starts a build and translates its errors. It takes a callback because on the wrong platform,
 * `build` throws before returning a promise.
 */
async function compile<Result>(start: () => Promise<Result>): Promise<Result> {
  try {
    return await start();
  } catch (error) {
    throw translateEsbuildError(error);
  }
}
