import { courseRoot } from '../course-root.ts';
import { explainEsbuild, loadEsbuild } from './esbuild.ts';
import { hashSource } from './hash.ts';

/** A TypeScript file and everything local that it imports, as one CommonJS text. */
export interface Bundle {
  readonly code: string;
  /** What the text requires from the program that runs it. */
  readonly externals: readonly string[];
  /** Source files that went in, relative to the course, with their hashes. */
  readonly inputs: Readonly<Record<string, string>>;
}

interface BundleOptions {
  /** Which other files are meant by some imports. */
  readonly replaced?: Readonly<Record<string, string>>;
  /** For a text that nobody reads: it takes a third less room. */
  readonly isSmall?: boolean;
}

/** Compiles a TypeScript file into a bundle. The imports named in `external` stay calls of `require`. Throws MachineFault. */
export async function bundleSource(
  source: string,
  external: string[],
  { replaced = {}, isSmall = false }: BundleOptions = {},
): Promise<Bundle> {
  const { outputFiles, metafile } = await compile(() =>
    loadEsbuild().build({
      entryPoints: [source],
      absWorkingDir: courseRoot,
      bundle: true,
      write: false,
      metafile: true,
      format: 'cjs',
      platform: 'node',
      target: 'node20',
      legalComments: 'none',
      minifyWhitespace: isSmall,
      logLevel: 'silent',
      external,
      alias: {
        ...replaced,
        '#cases': './grader/engine/random-cases.ts',
        '#lifelike': './grader/engine/lifelike.ts',
        '#cluster': './cluster/kubernetes/index.ts',
        '#simulation': './exercises/simulation/index.ts',
        '#small-cluster': './exercises/small-cluster/index.ts',
      },
      tsconfigRaw: '{}',
    }),
  );
  const [output] = Object.values(metafile.outputs);
  const required = output!.imports.filter((each) => each.external).map(({ path }) => path);
  return {
    code: outputFiles[0]!.text,
    externals: [...new Set(required)].sort(),
    inputs: Object.fromEntries(
      Object.keys(metafile.inputs).map((path) => [path, hashSource(path)]),
    ),
  };
}

/** Not `build` itself: for a wrong platform it throws before there is a promise. */
async function compile<Result>(start: () => Promise<Result>): Promise<Result> {
  try {
    return await start();
  } catch (error) {
    throw explainEsbuild(error);
  }
}
