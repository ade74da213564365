import { bookkeepingFields } from './find-noise.ts';

/** The parts of an exercise that the learner has read. */
export interface ExerciseTexts {
  readonly stub: string;
  readonly brief: string;
}

/** The names that an exercise uses, so that its calls can be printed in familiar terms. */
export class Glossary {
  /** The bookkeeping fields that the brief, the stub and the learner's code never mention. */
  readonly unmentionedFields: ReadonlySet<string>;

  constructor(
    private readonly texts: ExerciseTexts,
    code: string,
  ) {
    const all = [texts.brief, texts.stub, code].join('\n').toLowerCase();
    this.unmentionedFields = new Set(
      bookkeepingFields.filter((field) => !all.includes(field.toLowerCase())),
    );
  }

  /** Returns whether the stub has this function, class or method, as opposed to a suite's helper. */
  declares(name: string): boolean {
    const names: string[] = this.texts.stub.match(/(?<=^export \w+ |^ {2}(?:static )?)\w+/gm) ?? [];
    return names.includes(name);
  }

  /**
   * Returns the stub's parameter names for `parse`, `new Store` or `store.put`. Returns undefined
   * if the stub has no such signature, or several that conflict.
   */
  getParameterNames(label: string): readonly string[] | undefined {
    const [, isNew, owner, name] = /^(new )?(.*\.)?(\w+)$/.exec(label) ?? [];
    if (!name) return undefined;
    const method = owner ? `^  (?:static )?${name}` : `^export function ${name}`;
    const start = isNew ? `^export class ${name}\\b(?:(?!^})[^])*?^  constructor` : method;
    const { stub } = this.texts;
    const lists = [...stub.matchAll(new RegExp(`${start}(?:<[^(]*>)?\\(`, 'gm'))].map((match) =>
      parseParameterNames(stub.slice(match.index + match[0].length)),
    );
    return new Set(lists.map(String)).size === 1 ? lists[0] : undefined;
  }
}

/**
 * Parses parameter names up to the closing parenthesis. A destructured parameter gets an empty
 * name.
 */
function parseParameterNames(code: string): string[] {
  const parameters = [''];
  let depth = 0;
  for (const char of code.replace(/\/\*[\s\S]*?\*\/|\/\/.*|=>/g, '')) {
    if (')]}>'.includes(char)) depth -= 1;
    if (depth < 0) break;
    if (depth === 0 && char === ',') parameters.push('');
    else if (depth === 0) parameters[parameters.length - 1] += char;
    if ('([{<'.includes(char)) depth += 1;
  }
  return parameters.map((text) => /^\s*(?:private |readonly )*(\w+)/.exec(text)?.[1] ?? '');
}
