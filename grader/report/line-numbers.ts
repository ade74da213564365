/** Prefixes each line of code with its number: `84 │ const response = store.txn({`. */
export function addLineNumbers(code: string, firstLine: number): string {
  const lines = code.split('\n');
  const digits = String(firstLine + lines.length - 1).length;
  return lines.map((line, i) => `${String(firstLine + i).padStart(digits)} │ ${line}`).join('\n');
}
