/**
 * Lists the files that an import in learner code may refer to, in TypeScript's resolution order.
 */
export function listModulePaths(specifier: string): string[] {
  if (specifier.endsWith('.ts')) return [specifier];
  return [specifier.replace(/\.js$/, '.ts'), `${specifier}.ts`, `${specifier}/index.ts`].filter(
    (path) => path.endsWith('.ts'),
  );
}
