/**
 * Returns the compiler options for learner code. The workspace's tsconfig.json, the editor and the
 * grader all use them, so they report the same errors. `kitIndex` is the path to the kit's
 * index.d.ts, which declares the newer built-ins (see scripts/workspace-globals.ts).
 */
export function learnerCompilerOptions(kitIndex: string): object {
  return {
    // This allows newer syntax, such as the `v` flag. Editors before TypeScript 5.7 reject 'es2024'.
    target: 'esnext',
    lib: ['es2023'],
    module: 'preserve',
    moduleResolution: 'bundler',
    // Otherwise, names would clash between files that have no exports yet.
    moduleDetection: 'force',
    types: [],
    strict: true,
    // Code that's written below a stub's `throw` never runs.
    allowUnreachableCode: false,
    skipLibCheck: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    paths: { 'course/kit': [kitIndex] },
  };
}
