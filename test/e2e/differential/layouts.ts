import { posix } from 'node:path';
import ts from 'typescript-6';
import { isExported, listDeclaredNames, type Source } from './source.ts';

/** Maps paths in a workspace to their text. */
export type Files = Readonly<Record<string, string>>;

/** Spreads an exercise's solution over several files. Returns nothing if it doesn't apply. */
type Layout = (source: Source, id: string) => Files | undefined;

/** A solution has at most one of these layouts. `NAME` stands for the exercise's name. */
export const layouts: Readonly<Record<string, Layout>> = {
  'a cycle of imports': splitIntoCycle,
  'a helper named like a README': moveTo('readMetrics.ts', './readMetrics'),
  'a helper named like the exercise': moveTo('../helpers/NAME.ts', '../helpers/NAME'),
  'a helper named like a copy': moveTo('NAME (1).ts', './NAME (1).ts'),
  'a helper named like a test': moveTo('../tests/NAME.spec.ts', '../tests/NAME.spec'),
  'a .js suffix': moveTo('NAME.impl.ts', './NAME.impl.js'),
  "an import of '../lib/'": moveTo('../lib/index.ts', '../lib/'),
  "an import of '.'": moveTo('index.ts', '.'),
  'a chain of re-exports': ({ text }, id) => ({
    [`${id}.ts`]: `export * from '../src/${id}';`,
    [`src/${id}/index.ts`]: "export * from './Lösung';",
    [`src/${id}/Lösung.ts`]: text,
  }),
  "the learner's own test": ({ text }, id) => ({
    [`${id}.ts`]: text,
    [`${id}.test.ts`]: `import { expect, it } from 'vitest';
      import * as solution from './${posix.basename(id)}.ts';
      it('loads', () => expect(solution).toBeDefined());`,
  }),
};

function moveTo(path: string, specifier: string): Layout {
  return ({ text }, id) => {
    const { dir, base } = posix.parse(id);
    return {
      [`${id}.ts`]: `export * from '${specifier.replace('NAME', base)}';`,
      [posix.join(dir, path.replace('NAME', base))]: text,
    };
  };
}

/** Moves the functions to a second file, which imports everything else back from the first. */
function splitIntoCycle(source: Source, id: string): Files | undefined {
  const { functions, file } = source;
  const moved = functions.flatMap(listDeclaredNames);
  const kept = file.statements.flatMap(listDeclaredNames).filter((name) => !moved.includes(name));
  if (moved.length === 0 || kept.length === 0) return undefined;
  const specifier = `./${posix.basename(id)}`;
  return {
    [`${id}.ts`]: [
      `import { ${moved} } from '${specifier}-functions.ts';`,
      source.remove(functions),
      `export { ${functions.filter(isExported).flatMap(listDeclaredNames)} };`,
      `export { ${kept.map((name) => `${name} as $${name}`)} };`,
    ].join('\n'),
    [`${id}-functions.ts`]: [
      ...file.statements.filter(ts.isImportDeclaration).map((each) => each.getText()),
      `import { ${kept.map((name) => `$${name} as ${name}`)} } from '${specifier}.ts';`,
      ...functions.map((each) => each.getText().replace(/^(export )?/, 'export ')),
    ].join('\n'),
  };
}
