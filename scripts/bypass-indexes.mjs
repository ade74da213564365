// With code splitting, esbuild loads everything that an index re-exports as soon as one name is
// imported from it. This plugin points each import at the module that defines the name, so that a
// command loads only the code it uses.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const indexImport = /^import \{([^}]*)\} from '(\.[^']*\/(?:index|hosting)\.ts)';/gm;
const reExport = /^export \{([^}]*)\} from '([^']+)';/gm;
const starExport = /^export \* from '([^']+)';/gm;

/** @type {import('esbuild').Plugin} */
export const bypassIndexes = {
  name: 'bypass indexes',
  setup({ onLoad }) {
    const indexes = new Map();
    const findModule = (index, name) => {
      if (!indexes.has(index)) indexes.set(index, readReExports(index));
      return indexes.get(index).get(name) ?? index;
    };
    onLoad({ filter: /\.tsx?$/, namespace: 'file' }, ({ path }) => ({
      loader: path.endsWith('x') ? 'tsx' : 'ts',
      contents: readFileSync(path, 'utf8').replace(indexImport, (_, list, specifier) =>
        listValues(list)
          .map((value) => {
            const module = findModule(resolve(dirname(path), specifier), value.split(' ')[0]);
            return `import { ${value} } from ${JSON.stringify(module)};`;
          })
          .join(''),
      ),
    }));
  },
};

/**
 * Maps each value that an index re-exports under its own name to the module it comes from.
 * @param {string} index
 * @returns {Map<string, string>}
 */
function readReExports(index) {
  const text = readFileSync(index, 'utf8');
  const locate = (specifier) =>
    specifier.startsWith('.') ? resolve(dirname(index), specifier) : specifier;
  const named = [...text.matchAll(reExport)].flatMap(([, list, specifier]) =>
    listValues(list).map((name) => [name, locate(specifier)]),
  );
  const starred = [...text.matchAll(starExport)].flatMap(
    ([, specifier]) =>
      readFileSync(locate(specifier), 'utf8')
        .match(/(?<=^export (?:const|(?:async )?function) )\w+/gm)
        ?.map((name) => [name, locate(specifier)]) ?? [],
  );
  return new Map([...starred, ...named]);
}

/**
 * Splits an import or export list into its entries, without the types.
 * @param {string} list
 * @returns {string[]}
 */
function listValues(list) {
  return list
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry && !entry.startsWith('type '));
}
