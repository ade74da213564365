/** Where a learner's own module may lie that is imported as `wanted`, in the order in which TypeScript looks. */
export function listModulePaths(wanted: string): string[] {
  if (wanted.endsWith('.ts')) return [wanted];
  return [wanted.replace(/\.js$/, '.ts'), `${wanted}.ts`, `${wanted}/index.ts`].filter((path) =>
    path.endsWith('.ts'),
  );
}
