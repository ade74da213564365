import { resolveGroup } from '../exercises/index.ts';

interface Step {
  readonly number: number;
  readonly title: string;
}

interface Todo {
  readonly line: number;
  readonly number: number;
  readonly title: string | undefined;
}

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
 * earliest remaining step, or the first `NotImplemented`.
 */
export function findLineToEdit(
  exercise: string,
  text: string,
  name: string | null,
  step: Step | null,
): number | null {
  const definitionAt = name === null ? null : findDefinitionLine(text, name);
  const lines = text.split('\n');
  const todos = listTodos(exercise, lines);
  const stepTodos = todos.filter((todo) => step && isForStep(todo, step));
  const todo = stepTodos.find(({ line }) => line >= (definitionAt ?? 0)) ?? stepTodos[0];
  const [earliest] = todos
    .filter(({ number }) => number >= (step?.number ?? 0))
    .sort((a, b) => a.number - b.number);
  const notImplementedLine =
    lines.findIndex((line) => line.includes('throw new NotImplemented(')) + 1;
  return todo?.line ?? definitionAt ?? earliest?.line ?? (notImplementedLine || null);
}

/** Returns whether a file still has one of the stub's TODOs for a step. */
export function hasStepTodo(exercise: string, text: string, step: Step): boolean {
  return listTodos(exercise, text.split('\n')).some((todo) => isForStep(todo, step));
}

function listTodos(exercise: string, lines: readonly string[]): Todo[] {
  return lines.flatMap((line, i) => {
    const [, number, title] = /TODO step (\d+)(?:, (.+?)(?: \(|:|\.?\s*$))?/.exec(line) ?? [];
    return number
      ? [{ line: i + 1, number: Number(number), title: title && resolveGroup(exercise, title) }]
      : [];
  });
}

/** Matches by title if the TODO has one, because an older stub may number its steps differently. */
function isForStep({ number, title }: Todo, step: Step): boolean {
  return title ? title === step.title : number === step.number;
}
