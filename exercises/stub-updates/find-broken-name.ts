import { removeComments, scanTokens } from '../../text/index.ts';

/**
 * Finds a top-level name that a merge broke although no lines conflict. The new stub may drop an
 * import or a helper that the learner's code uses, or add a name that the learner already has.
 */
export function findBrokenName(before: string, merged: string): string | undefined {
  const namesBefore = listDeclaredNames(before);
  const namesAfter = listDeclaredNames(merged);
  const used = new Set(Array.from(scanTokens(merged), ({ text }) => text));
  return namesBefore.find((name) => {
    const count = (names: readonly string[]): number => names.filter((n) => n === name).length;
    return namesAfter.includes(name) ? count(namesAfter) > count(namesBefore) : used.has(name);
  });
}

const declaration =
  /^(?:export )?(?:async )?(?:function\*?|class|const|let|type|interface) (\w+)/gm;
const namedImports = /^import[^{;]*\{([^}]*)\}/gm;

function listDeclaredNames(text: string): string[] {
  const code = removeComments(text);
  const imported = [...code.matchAll(namedImports)].flatMap(
    ([, names]) => names!.match(/\w+(?=\s*(?:,|$))/g) ?? [],
  );
  return [...imported, ...Array.from(code.matchAll(declaration), ([, name]) => name!)];
}
