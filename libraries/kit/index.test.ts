import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';

// The kit runs in the sandbox next to the learner's code, as well as in suites, simulations and the
// cluster.
it("the kit imports only node:crypto and doesn't use the real clock, Math.random or the environment", async () => {
  const { metafile, outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'index.ts')],
    bundle: true,
    platform: 'node',
    format: 'esm',
    metafile: true,
    write: false,
    minifySyntax: true,
  });
  const [output] = Object.values(metafile.outputs);
  expect([...new Set(output?.imports.map(({ path }) => path))]).toEqual(['node:crypto']);
  const forbiddenGlobals =
    /\b(Date\.now|new Date\(\)|Math\.random|performance|process|globalThis|fetch)\b/;
  expect(forbiddenGlobals.exec(outputFiles[0]!.text)).toBeNull();
});

it("the kit doesn't export the code that only the package build needs", async () => {
  expect(Object.keys(await import('./index.ts'))).not.toContain('buildKitTypes');
});
