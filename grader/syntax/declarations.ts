import { listNormalizedTokens } from '../../text/index.ts';

/** A top-level function, class or variable. */
export interface Declaration {
  /** Its code, without comments or anything that a formatter would change. */
  readonly tokens: readonly string[];
  /** The numbers in its `TODO step` comments. */
  readonly steps: readonly number[];
}

/** A file's top-level declarations, by name. */
export type Declarations = ReadonlyMap<string, Declaration>;

const declarationStart =
  /^(?=(?:export )?(?:function|class|const|let|var|interface|type|import)\b)/m;
const declarationName = /^(?:export )?(?:function\*?|class|const|let|var) +([\w$]+)/;

/**
 * Splits a file at the declarations that start in its first column. That's only an approximation,
 * but loading a parser would delay the verdict.
 */
export function parseDeclarations(source: string): Declarations {
  const declarations = new Map<string, Declaration>();
  for (const text of source.split(declarationStart)) {
    const name = declarationName.exec(text)?.[1];
    const steps = (text.match(/(?<=TODO step )\d+/g) ?? []).map(Number);
    if (name) declarations.set(name, { tokens: listNormalizedTokens(text), steps });
  }
  return declarations;
}

/** Returns whether the learner has changed or removed one of the stub's declarations. */
export function isEdited(name: string, stub: Declarations, file: Declarations): boolean {
  return stub.get(name)?.tokens.join(' ') !== file.get(name)?.tokens.join(' ');
}

/** Lists the other declarations that this one uses, directly or not. */
export function listDependencies(name: string, file: Declarations): string[] {
  const reached = new Set([name]);
  for (const each of reached)
    for (const token of file.get(each)?.tokens ?? []) if (file.has(token)) reached.add(token);
  return [...reached].slice(1);
}
