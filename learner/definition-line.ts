import { resolveGroup } from '../exercises/index.ts';

/** The line, from 1, on which a function, method or getter of this name is defined; null when the text has none. */
export function definitionLine(text: string, name: string): number | null {
  const defined = new RegExp(
    `^\\s*(?:export |async |function |static |get |const |let )*${name}(?:\\s*[(<][^;]*(?:\\{|,|\\()\\s*$|\\s*=)`,
  );
  const at = text.split('\n').findIndex((line) => defined.test(line));
  return at < 0 ? null : at + 1;
}

/**
 * The line of a step's TODO: the first one from the definition of `name` on, else the first of all. Without one, it is that
 * definition. A TODO with a title is known by it, because a file from an older stub can have other numbers. Failing both, it is the TODO of
 * the earliest step that remains, or the first `NotImplemented`.
 */
export function lineToEdit(
  exercise: string,
  text: string,
  name: string | null,
  step: { readonly number: number; readonly title: string } | null,
): number | null {
  const defined = name === null ? null : definitionLine(text, name);
  const lines = text.split('\n');
  const todos = lines.flatMap((line, i) => {
    const [, number, title] = /TODO step (\d+)(?:, (.+?)(?: \(|:|\.?\s*$))?/.exec(line) ?? [];
    return number
      ? [{ line: i + 1, number: Number(number), title: title && resolveGroup(exercise, title) }]
      : [];
  });
  const own = todos.filter(
    ({ number, title }) => step && (title ? title === step.title : number === step.number),
  );
  const found = own.find(({ line }) => line >= (defined ?? 0)) ?? own[0];
  const [earliest] = todos
    .filter(({ number }) => number >= (step?.number ?? 0))
    .sort((a, b) => a.number - b.number);
  const unwritten = lines.findIndex((line) => line.includes('throw new NotImplemented(')) + 1;
  return found?.line ?? defined ?? earliest?.line ?? (unwritten || null);
}
