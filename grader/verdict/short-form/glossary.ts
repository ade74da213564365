import { bookkeeping } from './find-noise.ts';

/** The texts of an exercise that a learner has read. */
export interface ExerciseTexts {
  readonly stub: string;
  readonly brief: string;
}

/** The words of an exercise, in which its calls are told. */
export class Glossary {
  /** The bookkeeping fields that the brief, the stub and the learner's code never name. */
  readonly unnamed: ReadonlySet<string>;

  constructor(
    private readonly texts: ExerciseTexts,
    code: string,
  ) {
    const all = [texts.brief, texts.stub, code].join('\n').toLowerCase();
    this.unnamed = new Set(bookkeeping.filter((field) => !all.includes(field.toLowerCase())));
  }

  /** The parameters that the stub gives to `parse`, `new Store` or `store.put`; undefined where it has none, or several such. */
  parametersOf(label: string): readonly string[] | undefined {
    const [, isNew, owner, name] = /^(new )?(.*\.)?(\w+)$/.exec(label) ?? [];
    if (!name) return undefined;
    const method = owner ? `^  (?:static )?${name}` : `^export function ${name}`;
    const start = isNew ? `^export class ${name}\\b(?:(?!^})[^])*?^  constructor` : method;
    const { stub } = this.texts;
    const lists = [...stub.matchAll(new RegExp(`${start}(?:<[^(]*>)?\\(`, 'gm'))].map((found) =>
      readParameters(stub.slice(found.index + found[0].length)),
    );
    return new Set(lists.map(String)).size === 1 ? lists[0] : undefined;
  }
}

/** The names in a list of parameters, up to its closing bracket. One that is taken apart has the empty name. */
function readParameters(code: string): string[] {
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
