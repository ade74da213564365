import { expect, it } from 'vitest';
import { listRelativeImports } from './list-imports.ts';

const list = (code: string): string[] => listRelativeImports(code).map((each) => each.specifier);

it.each([
  "import './a'",
  'export*from"./a"',
  "export * as a from './a'",
  "import { a } from /* it's here */ // really\n './a'",
  "import a = require('./a')",
  'const a = { ...require(`./a`) }',
  "import(/* lazy */ './a', {})",
  "import './\\u0061'",
  "// import './b'\n/* import './c' */ import './a'",
  "const b = \"import './b'\"; Buffer.from('./c'); import './a'",
  `const b = \`import './b' \${{ c: \`}\` }.c} import './c'\`; import './a'`,
  "const b = /[/*`']/; import './a'",
  "if (b(c)) /`/.test(d); import './a'",
  "function b() { return !/'/.test(c) } import './a'",
  ...['b!', 'b++', '(b)', 'b[0]', 'b.in'].map((operand) => `${operand} / 2; import './a'`),
  "#!/usr/bin/env -S node `\nimport './a'",
  "import './a'; function unfinished( { `",
])('finds exactly the import in %j', (code) => {
  expect(list(code)).toEqual(['./a']);
});

it('tells type-only imports from those that load a file', () => {
  const code = `import type { A } from '.'; export type * from '..'; export type B = 1
    import type from './c'; import { type D, d } from './d'`;
  const flags = listRelativeImports(code).map(({ isTypeOnly }) => isTypeOnly);
  expect(flags).toEqual([true, true, false, false]);
});
