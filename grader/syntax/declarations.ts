import { isSameCode, scanTokens } from '../../text/index.ts';

/** A top-level function, class or variable. */
export interface Declaration {
  readonly text: string;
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
    if (name) declarations.set(name, { text, steps });
  }
  return declarations;
}

/** Returns whether the learner has changed or removed one of the stub's declarations. */
export function isEdited(name: string, stub: Declarations, file: Declarations): boolean {
  const [before = '', after = ''] = [stub.get(name)?.text, file.get(name)?.text];
  return !isSameCode(before, after, { ignoreComments: true });
}

/** Lists the other declarations that this one uses, directly or not. */
export function listDependencies(name: string, file: Declarations): string[] {
  const reached = new Set([name]);
  for (const each of reached) {
    for (const token of listTokens(file.get(each))) {
      if (file.has(token)) reached.add(token);
    }
  }
  return [...reached].slice(1);
}

/** Returns whether a declaration has a class and mentions this member. */
export function isClassWith(member: string, declaration: Declaration): boolean {
  const tokens = listTokens(declaration);
  return tokens.includes('class') && tokens.includes(member);
}

function listTokens(declaration: Declaration | undefined): string[] {
  return Array.from(scanTokens(declaration?.text ?? ''), ({ text }) => text);
}
