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
 * definition. A TODO with a title is known by it, because a file from an older stub can have other numbers.
 */
export function lineToEdit(
  text: string,
  name: string | null,
  step: { readonly number: number; readonly title: string } | null,
): number | null {
  const defined = name === null ? null : definitionLine(text, name);
  const todos = text.split('\n').flatMap((line, i) => {
    const [, number, title] = /TODO step (\d+)(?:, (.+?)(?: \(|:|\.?\s*$))?/.exec(line) ?? [];
    const isOwn = step && (title ? title === step.title : Number(number) === step.number);
    return isOwn ? [i + 1] : [];
  });
  return todos.find((line) => line >= (defined ?? 0)) ?? todos[0] ?? defined;
}
