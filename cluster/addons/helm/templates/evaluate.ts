import { isObject } from 'course/kit';
import { functions } from './functions/functions.ts';
import type { Command, Operand, Pipe } from './nodes.ts';
import { type Place, TemplateError } from './template-error.ts';
import { isEmpty, printValue } from './values.ts';
import type { Variables } from './variables.ts';

/** What a template sees: `.`, and its variables. */
export interface Scope {
  readonly dot: unknown;
  readonly variables: Variables;
}

/** Fills another template. */
type Include = (name: string, dot: unknown, at: Place) => string;

/** Finds the values that actions mean. */
export class Evaluator {
  readonly #include: Include;

  constructor(include: Include) {
    this.#include = include;
  }

  /** Throws TemplateError. */
  evaluate({ variables: names, isNew, commands, at }: Pipe, scope: Scope): unknown {
    const [first, ...others] = commands;
    let value = this.#run(first!, [], scope, at);
    for (const command of others) value = this.#run(command, [value], scope, at);
    for (const name of names)
      if (isNew) scope.variables.declare(name, value);
      else if (!scope.variables.assign(name, value)) throw noVariable(name, at);
    return value;
  }

  /** `piped` is the result of the command before it: the last argument. */
  #run([first, ...rest]: Command, piped: unknown[], scope: Scope, at: Place): unknown {
    if (first!.kind === 'function') return this.#call(first!.name, rest, piped, scope, at);
    const value = this.#find(first!, scope, at);
    const isCalled = rest.length + piped.length > 0;
    if (!isCalled) return value;
    if (typeof value !== 'function') throw new TemplateError(at, 'only functions take arguments');
    return value(...rest.map((each) => this.#find(each, scope, at)), ...piped);
  }

  #call(name: string, operands: Command, piped: unknown[], scope: Scope, at: Place): unknown {
    if (name === 'and' || name === 'or') return this.#decide(name, operands, piped, scope, at);
    const given = [...operands.map((each) => this.#find(each, scope, at)), ...piped];
    if (name === 'include') return this.#include(printValue(given[0]), given[1], at);
    const run = functions.get(name);
    if (!run) throw new TemplateError(at, `the course doesn't support the function "${name}"`);
    if (given.length < run.length)
      throw new TemplateError(
        at,
        `"${name}" expects ${run.length} arguments, but got ${given.length}`,
      );
    try {
      return run(...given);
    } catch (error) {
      throw new TemplateError(at, (error as Error).message);
    }
  }

  /** They look at no more values than they need. */
  #decide(name: string, operands: Command, piped: unknown[], scope: Scope, at: Place): unknown {
    let value: unknown;
    for (const operand of operands) {
      value = this.#find(operand, scope, at);
      if (isEmpty(value) === (name === 'and')) return value;
    }
    return piped.length > 0 ? piped[0] : value;
  }

  #find(operand: Operand, scope: Scope, at: Place): unknown {
    switch (operand.kind) {
      case 'value':
        return operand.value;
      case 'dot':
        return scope.dot;
      case 'variable':
        if (!scope.variables.has(operand.name)) throw noVariable(operand.name, at);
        return scope.variables.get(operand.name);
      case 'pipe':
        return this.evaluate(operand.pipe, scope);
      case 'function':
        return this.#call(operand.name, [], [], scope, at);
      case 'fields':
        return findField(this.#find(operand.of, scope, at), operand, at);
    }
  }
}

/** A missing field is nothing, but nothing has no fields. */
function findField(start: unknown, operand: Operand & { kind: 'fields' }, at: Place): unknown {
  let value = start;
  for (const [index, name] of operand.names.entries()) {
    if (!isObject(value)) {
      const before = `${nameOf(operand.of)}${operand.names
        .slice(0, index)
        .map((each) => `.${each}`)
        .join('')}`;
      const found = value === undefined || value === null ? "isn't set" : "isn't a map";
      throw new TemplateError(at, `${before || '.'} ${found}, so it has no field "${name}"`);
    }
    value = Object.hasOwn(value, name) ? value[name] : undefined;
  }
  return value;
}

function nameOf(operand: Operand): string {
  if (operand.kind === 'variable') return operand.name;
  return operand.kind === 'pipe' ? '(...)' : '';
}

function noVariable(name: string, at: Place): TemplateError {
  return new TemplateError(at, `the variable ${name} isn't defined`);
}
