import type { TemplateFunction } from '../values.ts';
import { listFunctions } from './lists.ts';
import { logicFunctions } from './logic.ts';
import { stringFunctions } from './strings.ts';
import { yamlFunctions } from './yaml.ts';

/**
 * All supported template functions except `include`, `and` and `or`, which the evaluator implements
 * because they need the template's context.
 */
export const templateFunctions: ReadonlyMap<string, TemplateFunction> = new Map(
  Object.entries({ ...stringFunctions, ...logicFunctions, ...listFunctions, ...yamlFunctions }),
);

/** Checks whether templates can call a function with this name. */
export function isTemplateFunction(name: string): boolean {
  return templateFunctions.has(name) || ['include', 'and', 'or'].includes(name);
}
