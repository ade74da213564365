import type { Expression, Expressions, VariableTypes } from '../../cel/cel.ts';
import type { Schema } from '../../crd/schema.ts';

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
  readonly #known = new Map<string, Expression>();
  #language: Expressions | undefined;

  /** Without `load`, no expression makes sense. */
  constructor(load?: () => Expressions) {
    this.#load = load;
  }

  read(text: string, { variables }: Pick<Reading, 'variables'>): Expression {
    const id = JSON.stringify([text, variables]);
    const known = this.#known.get(id) ?? this.#open().compile(text, variables);
    if (this.#known.size >= most) this.#known.clear();
    this.#known.set(id, known);
    return known;
  }

  /** What seems wrong by the types of the variables. */
  findTypeMistakes(text: string, variables: VariableTypes): readonly string[] {
    return this.#open().compile(text, variables).mistakes;
  }

  /** An expression of a definition, about values of this schema. The caller keeps it. */
  readRule(text: string, schema: Schema, isOldOptional: boolean): Expression {
    return this.#open().compileRule(text, schema, isOldOptional);
  }

  #open(): Expressions {
    if (!this.#load) throw new Error("this cluster doesn't support CEL expressions");
    this.#language ??= this.#load();
    return this.#language;
  }
}
