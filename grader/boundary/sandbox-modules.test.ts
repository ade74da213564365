import { compileFunction } from 'node:vm';
import { expect, it } from 'vitest';
import type { CompiledFunction } from './realm/realm-host.ts';
import { createModuleLoader } from './sandbox-modules.ts';

it("only a solution's own files see its changes to the kit's constants", () => {
  const pods = "require('course/kit').apiResources.pods";
  const files: Record<string, object> = {
    helper: { code: `${pods}.kind = 'Changed'` },
    solution: { code: `require('helper'); exports.kind = ${pods}.kind`, types: {} },
    other: { code: `exports.kind = ${pods}.kind`, types: {} },
  };
  const { load } = createModuleLoader(
    (query) => query.queryType === 'module' && { file: query.specifier, ...files[query.specifier] },
    (code, _, parameters) => compileFunction(code, parameters) as CompiledFunction,
  );
  const code = `exports.kinds = [require('solution').kind, require('other').kind, ${pods}.kind]`;
  expect(load({ file: 'core', code }).kinds).toEqual(['Changed', 'Pod', 'Pod']);
});
