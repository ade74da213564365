import type { ApiType } from '#apimachinery';
import type { Schema } from '../crd/schema.ts';

/**
 * An authorization check that an expression makes, as in
 * `authorizer.group('apps').resource('deployments').check('get')`.
 */
export interface AccessCheck {
  readonly verb: string;
  readonly path?: string;
  readonly group?: string;
  readonly resource?: string;
  readonly subresource?: string;
  readonly namespace?: string;
  readonly name?: string;
  /** The `namespace:name` of the ServiceAccount to check. Defaults to the requesting user. */
  readonly serviceAccount?: string;
}

export type Authorize = (check: AccessCheck) => {
  readonly allowed: boolean;
  readonly reason: string;
};

/** The inputs for evaluating an expression. */
export interface EvaluationInput {
  /**
   * The variables by name, as plain JSON. Two are special: `authorizer` holds the access check for
   * the request's own resource, and `variables` holds getters, because each of its fields is
   * evaluated on first use.
   */
  readonly variables: Readonly<Record<string, unknown>>;
  readonly authorize?: Authorize;
  /** The cost limit. Evaluation subtracts what it uses. */
  readonly budget: Budget;
}

/** The remaining cost that expressions may use, at about one unit per step. */
export interface Budget {
  left: number;
}

/** A compiled expression, which can be evaluated repeatedly. */
export interface Expression {
  /**
   * The compile errors that the real apiserver would report: `ERROR: <input>:1:1: undeclared
   * reference to 'x' ...`. An expression that's already stored is evaluated regardless.
   */
  readonly errors: readonly string[];
  /**
   * Why this implementation can't evaluate the expression, even though the real apiserver may
   * accept it.
   */
  readonly unsupported?: string;
  /** The result type, such as `list(string)`. */
  readonly type: string;
  /** The estimated worst-case cost. Only set for CRD validation rules and device selectors. */
  readonly cost?: number;
  /** Returns true if the result can be of this type. */
  canReturn(type: string): boolean;
  uses(variable: string): boolean;
  /**
   * Booleans, null and strings are returned as JavaScript values; other results are only meant for
   * other expressions. Throws errors such as `no such key: replicas`.
   */
  evaluate(values: EvaluationInput): unknown;
}

/**
 * The declared type of each variable. `dyn` allows any value, and an array declares an object with
 * those fields.
 */
export type VariableTypes = Readonly<Record<string, ApiType | 'dyn' | readonly string[]>>;

/**
 * The Kubernetes dialect of the Common Expression Language (CEL). The implementation is large, so
 * it's loaded when the first expression is used.
 */
export interface CelEngine {
  compile(source: string, variables: VariableTypes): Expression;
  /** Compiles a CRD validation rule, in which `self` and `oldSelf` are values of this schema. */
  compileRule(source: string, schema: Schema, isOldOptional: boolean): Expression;
  /** Compiles a device selector, in which `device` is a Device with an extra `driver` field. */
  compileDeviceSelector(source: string): Expression;
}
