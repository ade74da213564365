import { Evaluator, type Scope } from './evaluate.ts';
import type { Choice, Node } from './nodes.ts';
import type { Definitions } from './read-template.ts';
import { type Place, TemplateError } from './template-error.ts';
import { isEmpty, listEntries, printValue } from './values.ts';
import { Variables } from './variables.ts';

const deepest = 100;

/** Fills templates that were read. */
export class TemplateRenderer {
  readonly #definitions: Definitions;
  readonly #evaluator = new Evaluator((name, dot, at) => this.render(name, dot, at));
  #depth = 0;

  constructor(definitions: Definitions) {
    this.#definitions = definitions;
  }

  /** `at` is where it is asked for. Throws TemplateError. */
  render(name: string, dot: unknown, at: Place = { file: name, line: 1 }): string {
    const body = this.#definitions.get(name);
    if (!body) throw new TemplateError(at, `there is no template named ${JSON.stringify(name)}`);
    if (this.#depth >= deepest) throw new TemplateError(at, `${name} includes itself endlessly`);
    this.#depth++;
    try {
      return this.#renderAll(body, { dot, variables: new Variables().declare('$', dot) });
    } finally {
      this.#depth--;
    }
  }

  #renderAll(body: readonly Node[], scope: Scope): string {
    return body.map((node) => this.#renderNode(node, scope)).join('');
  }

  #renderNode(node: Node, scope: Scope): string {
    switch (node.kind) {
      case 'text':
        return node.text;
      case 'print': {
        const value = this.#evaluator.evaluate(node.pipe, scope);
        return node.pipe.variables.length > 0 ? '' : printValue(value);
      }
      case 'template': {
        const dot = node.pipe && this.#evaluator.evaluate(node.pipe, scope);
        return this.render(node.name, dot, node.at);
      }
      default:
        return this.#renderChoice(node.kind, node.choices, scope);
    }
  }

  #renderChoice(kind: 'if' | 'with' | 'range', choices: readonly Choice[], scope: Scope): string {
    const inner = { ...scope, variables: scope.variables.inner() };
    for (const { pipe, body } of choices) {
      if (!pipe) return this.#renderAll(body, inner);
      const value = this.#evaluator.evaluate(pipe, inner);
      if (isEmpty(value)) continue;
      if (kind !== 'range')
        return this.#renderAll(body, kind === 'with' ? { ...inner, dot: value } : inner);
      const entries = listEntries(value);
      if (!entries)
        throw new TemplateError(pipe.at, `"range" expects a list, but got ${printValue(value)}`);
      return entries.map((entry) => this.#renderTurn(body, inner, pipe.variables, entry)).join('');
    }
    return '';
  }

  /** One variable gets the value, two get the key and the value. */
  #renderTurn(
    body: readonly Node[],
    scope: Scope,
    names: readonly string[],
    [key, value]: readonly [unknown, unknown],
  ): string {
    const variables = scope.variables.inner();
    const values = names.length > 1 ? [key, value] : [value];
    for (const [index, name] of names.entries()) variables.declare(name, values[index]);
    return this.#renderAll(body, { dot: value, variables });
  }
}
