import { resolveGroup } from '../exercises/index.ts';

/**
 * Returns the 1-based line where the named function, method or getter is defined, or null if there
 * is none.
 */
export function findDefinitionLine(text: string, name: string): number | null {
  const pattern = new RegExp(
    `^\\s*(?:export |async |function |static |get |const |let )*${name}(?:\\s*[(<][^;]*(?:\\{|,|\\()\\s*$|\\s*=)`,
  );
  const index = text.split('\n').findIndex((line) => pattern.test(line));
  return index < 0 ? null : index + 1;
}

/**
 * Picks the line to open the editor at, in order of preference: the step's first TODO at or after
 * the definition of `name`, the step's first TODO anywhere, the definition itself, the TODO of the
 * earliest remaining step, or the first `NotImplemented`. TODOs are matched by title if they have
 * one, because an older stub may number its steps differently.
 */
export function findLineToEdit(
  exercise: string,
  text: string,
  name: string | null,
  step: { readonly number: number; readonly title: string } | null,
): number | null {
  const definitionAt = name === null ? null : findDefinitionLine(text, name);
  const lines = text.split('\n');
  const todos = lines.flatMap((line, i) => {
    const [, number, title] = /TODO step (\d+)(?:, (.+?)(?: \(|:|\.?\s*$))?/.exec(line) ?? [];
    return number
      ? [{ line: i + 1, number: Number(number), title: title && resolveGroup(exercise, title) }]
      : [];
  });
  const stepTodos = todos.filter(
    ({ number, title }) => step && (title ? title === step.title : number === step.number),
  );
  const todo = stepTodos.find(({ line }) => line >= (definitionAt ?? 0)) ?? stepTodos[0];
  const [earliest] = todos
    .filter(({ number }) => number >= (step?.number ?? 0))
    .sort((a, b) => a.number - b.number);
  const notImplementedLine =
    lines.findIndex((line) => line.includes('throw new NotImplemented(')) + 1;
  return todo?.line ?? definitionAt ?? earliest?.line ?? (notImplementedLine || null);
}
