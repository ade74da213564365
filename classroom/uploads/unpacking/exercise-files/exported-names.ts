const declarationPattern =
  /^\s*export\s+(?:default\s+)?(?:abstract\s+|async\s+)*(?:class|function\s*\*?|const|let|var|enum)\s+([\w$]+)/gm;
const exportListPattern = /^\s*export\s*\{([^}]*)\}/gm;

/** Returns the names of the values that TypeScript source code exports, excluding types. */
export function getExportedNames(text: string): ReadonlySet<string> {
  const names = [...text.matchAll(declarationPattern)].map(([, name]) => name!);
  for (const [, list] of text.matchAll(exportListPattern)) {
    for (const item of list!.split(',')) {
      const name = item
        .trim()
        .split(/\s+as\s+/)
        .at(-1)!;
      if (/^[\w$]+$/.test(name)) names.push(name);
    }
  }
  return new Set(names);
}
