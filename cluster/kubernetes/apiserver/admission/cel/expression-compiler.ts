import type { CelEngine, Expression, VariableTypes } from '../../cel/cel.ts';
import type { Schema } from '../../crd/schema.ts';

/** The cache is cleared at this size, which normal use doesn't reach. */
const maxCachedExpressions = 1000;

/** The variables that an expression can use, and the types that it may return. */
export interface ExpressionSignature {
  readonly variables: VariableTypes;
  /** CEL type names, such as `bool` or `string`. */
  readonly results: readonly string[];
}

/** Compiles CEL expressions and caches them. The CEL implementation is loaded on first use. */
export class ExpressionCompiler {
  readonly #load: (() => CelEngine) | undefined;
  readonly #cache = new Map<string, Expression>();
  #cel: CelEngine | undefined;

  /** Without `load`, compiling any expression throws. */
  constructor(load?: () => CelEngine) {
    this.#load = load;
  }

  compile(source: string, variables: VariableTypes): Expression {
    return this.#cached([source, variables], (cel) => cel.compile(source, variables));
  }

  compileDeviceSelector(source: string): Expression {
    return this.#cached([source], (cel) => cel.compileDeviceSelector(source));
  }

  #cached(inputs: readonly unknown[], compile: (cel: CelEngine) => Expression): Expression {
    const cacheKey = JSON.stringify(inputs);
    const expression = this.#cache.get(cacheKey) ?? compile(this.#getCel());
    if (this.#cache.size >= maxCachedExpressions) this.#cache.clear();
    this.#cache.set(cacheKey, expression);
    return expression;
  }

  /** Returns the errors from type-checking an expression against the variables' types. */
  findTypeErrors(source: string, variables: VariableTypes): readonly string[] {
    return this.#getCel().compile(source, variables).errors;
  }

  /** Compiles a CRD validation rule for values of this schema. The caller caches the result. */
  compileRule(source: string, schema: Schema, isOldOptional: boolean): Expression {
    return this.#getCel().compileRule(source, schema, isOldOptional);
  }

  #getCel(): CelEngine {
    if (!this.#load) throw new Error("this cluster doesn't support CEL expressions");
    this.#cel ??= this.#load();
    return this.#cel;
  }
}
