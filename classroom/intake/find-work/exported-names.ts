const declared =
  /^\s*export\s+(?:default\s+)?(?:abstract\s+|async\s+)*(?:class|function\s*\*?|const|let|var|enum)\s+([\w$]+)/gm;
const listed = /^\s*export\s*\{([^}]*)\}/gm;

/** Names of the values that a TypeScript text exports; types are left out. */
export function exportedNames(text: string): ReadonlySet<string> {
  const names = [...text.matchAll(declared)].map(([, name]) => name!);
  for (const [, list] of text.matchAll(listed))
    for (const item of list!.split(',')) {
      const name = item
        .trim()
        .split(/\s+as\s+/)
        .at(-1)!;
      if (/^[\w$]+$/.test(name)) names.push(name);
    }
  return new Set(names);
}
