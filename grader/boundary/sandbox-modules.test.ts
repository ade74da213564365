import { compileFunction } from 'node:vm';
import { expect, it } from 'vitest';
import type { CompiledFunction } from './realm/realm-host.ts';
import { createModuleLoader } from './sandbox-modules.ts';

function loadCore(code: string, files: Record<string, object>): Record<string, unknown> {
  const { load } = createModuleLoader(
    (query) => query.queryType === 'module' && { file: query.specifier, ...files[query.specifier] },
    (code, _, parameters) => compileFunction(code, parameters) as CompiledFunction,
  );
  return load({ file: 'core', code });
}

it("only a solution's own files see its changes to the kit's constants", () => {
  const pods = "require('course/kit').apiResources.pods";
  const files: Record<string, object> = {
    helper: { code: `${pods}.kind = 'Changed'` },
    solution: { code: `require('helper'); exports.kind = ${pods}.kind`, types: {} },
    other: { code: `exports.kind = ${pods}.kind`, types: {} },
  };
  const code = `exports.kinds = [require('solution').kind, require('other').kind, ${pods}.kind]`;
  expect(loadCore(code, files).kinds).toEqual(['Changed', 'Pod', 'Pod']);
});

it.each([
  ['a function', 'exports.run = fail', 'run()'],
  ['a constructor', 'exports.Part = class { field = fail() }', 'new Part()'],
  ['a method', 'exports.Part = class { run() { fail() } }', 'new Part().run()'],
  ['a getter', 'exports.Part = class { get size() { fail() } }', 'new Part().size'],
  ['the top level', 'fail()', ''],
])("an error from %s of a solution doesn't name the compiler's variables", (_, source, call) => {
  const solution = `const import_kit = require('course/kit');
    function fail() { (0, import_kit.keyFor)() }
    ${source}`;
  const { error } = loadCore(
    `try { const { run, Part } = require('solution'); ${call} }
    catch (error) { exports.error = error }`,
    { solution: { code: solution, types: {} } },
  );
  expect(error).toMatchObject({
    message: 'keyFor is not a function',
    stack: expect.stringMatching(/^TypeError: keyFor is not a function\n +at .*fail/),
  });
});
