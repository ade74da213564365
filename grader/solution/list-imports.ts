import { scanTokens } from '../../text/index.ts';

/** An import of one of the learner's own files. */
export interface RelativeImport {
  readonly specifier: string;
  /** True for `import type` and `export type`, which never load the file. */
  readonly isTypeOnly: boolean;
}

/** Returns whether a specifier is a path such as `./keys` or `..`, and not a package's name. */
export function isRelativeSpecifier(specifier: string): boolean {
  return /^\.\.?(?:\/|$)/.test(specifier);
}

/**
 * Lists the relative imports in TypeScript source. It only scans tokens, so it accepts unfinished
 * code, takes linear time on any input, and adds no parser to the site.
 */
export function listRelativeImports(code: string): RelativeImport[] {
  if (!/['"`]\.\.?[/'"`]/.test(code)) return [];
  const tokens = [...scanTokens(code)]
    .filter(({ kind }) => kind !== 'comment')
    .map(({ text }) => text);
  const imports: RelativeImport[] = [];
  let isTypeClause = false;
  for (const [index, token] of tokens.entries()) {
    const at = (offset: number): string => tokens[index + offset] ?? '';
    if (token === 'import' || token === 'export')
      isTypeClause = at(1) === 'type' && at(2) !== ',' && at(2) !== 'from';
    if (!/^(['"`]).*\1$/.test(token)) continue;
    const isCall =
      /^(?:import|require)\([),]$/.test(at(-2) + at(-1) + at(1)) && !/^\??\.$/.test(at(-3));
    if (!isCall && at(-1) !== 'from' && at(-1) !== 'import') continue;
    const specifier = unquote(token);
    if (isRelativeSpecifier(specifier))
      imports.push({ specifier, isTypeOnly: isTypeClause && !isCall });
  }
  return imports;
}

const escapeSequence = /\\(?:(x[\da-f]{2}|u[\da-f]{4}|u\{[\da-f]{1,5}\})|(.))/gi;

function unquote(literal: string): string {
  return literal
    .slice(1, -1)
    .replace(escapeSequence, (_, code: string | undefined, char: string) =>
      code ? String.fromCodePoint(Number.parseInt(code.replace(/[xu{}]/gi, ''), 16)) : char,
    );
}
