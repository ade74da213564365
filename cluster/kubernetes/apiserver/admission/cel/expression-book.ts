import type { Expression, Expressions, VariableTypes } from '../../cel/cel.ts';

/** More expressions than that are not in use at once. */
const most = 1000;

/** What an expression can use, and what it must give. */
export interface Reading {
  readonly variables: VariableTypes;
  /** `bool`, `string`. */
  readonly results: readonly string[];
}

/** Reads each expression once. The language is loaded with the first one. */
export class ExpressionBook {
  readonly #load: (() => Expressions) | undefined;
  /** Those that make no sense have the reason. */
  readonly #known = new Map<string, Expression | Error>();
  #language: Expressions | undefined;

  /** Without `load`, no expression makes sense. */
  constructor(load?: () => Expressions) {
    this.#load = load;
  }

  /** Throws Error for a text that makes no sense. */
  read(text: string, { variables, results }: Reading): Expression {
    const id = JSON.stringify([text, results, variables]);
    const known = this.#known.get(id) ?? this.#compile(text, { variables, results });
    if (this.#known.size >= most) this.#known.clear();
    this.#known.set(id, known);
    if (known instanceof Error) throw known;
    return known;
  }

  /** What seems wrong by the types of the variables. */
  findTypeMistakes(text: string, variables: VariableTypes): string[] {
    return this.#open().findTypeMistakes(text, variables);
  }

  #compile(text: string, { variables, results }: Reading): Expression | Error {
    try {
      return this.#open().compile(text, variables, results);
    } catch (error) {
      return error as Error;
    }
  }

  #open(): Expressions {
    if (!this.#load) throw new Error('this cluster knows no expressions');
    this.#language ??= this.#load();
    return this.#language;
  }
}
