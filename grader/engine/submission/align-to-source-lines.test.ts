import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../course-root.ts';
import { transformForDebugger } from './learner-code.ts';

const forDebugger = (text: string) => transformForDebugger('a.ts', text, '/a.ts');

it('keeps every statement of every reference solution on its original line', async () => {
  for (const { id, answerKey } of readCatalog(courseRoot)) {
    const text = readFileSync(join(answerKey, 'reference.ts'), 'utf8');
    const { code, original } = await forDebugger(text);
    const lines = code.split('\n');
    expect(() => transformSync(code), id).not.toThrow();
    for (const [index, line] of text.split('\n').entries()) {
      const [head] = /^ +(return|throw|const|if|for) /.exec(line) ?? [];
      if (!head) continue;
      expect(lines[index]?.slice(0, head.length - 1), `${id}:${index + 1}`).toBe(head.trimEnd());
      expect(original(index + 1, head.search(/\S/) + 1)?.line).toBe(index + 1);
    }
  }
});

it("doesn't change the code's behavior", async () => {
  const { code } = await forDebugger(
    [
      'export function f(n: number) {',
      '  const text = `a',
      '// b`;',
      '  ++n;',
      '  return (',
      '    // why',
      '    n > 0 && {',
      '      // what',
      '      text, n }',
      '  );',
      '}',
      'export function g() {',
      '  return (',
      '    1 + f.length',
      '  );',
      '}',
    ].join('\n'),
  );
  const module = { exports: {} as { f(n: number): unknown; g(): number } };
  new Function(`return ${code}`)()(module.exports, undefined, module);
  expect(module.exports.f(1)).toEqual({ text: 'a\n// b', n: 2 });
  expect(module.exports.g()).toBe(2);
});
