/**
 * Returns the compiler options for learner code. The workspace's tsconfig.json, the editor and the
 * grader all use them, so they report the same errors. `kitIndex` is the path to the kit's
 * index.d.ts.
 */
export function learnerCompilerOptions(kitIndex: string): object {
  return {
    target: 'es2023',
    lib: ['es2023'],
    module: 'preserve',
    moduleResolution: 'bundler',
    types: [],
    strict: true,
    skipLibCheck: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    paths: { 'course/kit': [kitIndex] },
  };
}
