const fence = /^\s*(?:```|~~~)/;
const delimiterRow = /^(?=.*\|)(?=.*-)[\s|:-]+$/;

/**
 * Splits text pasted from a chat or wiki into the table (in a code fence or a Markdown table) and
 * the prose around it. The table keeps its line numbers. Text without such markup is returned as
 * the table.
 */
export function unwrapMarkdown(text: string): { table: string; prose: string[] } {
  const lines = text.split(/\r\n|\n|\r/);
  const isPipeTable = lines.some((line) => delimiterRow.test(line));
  // A fence inside a quoted cell is part of a student's own text.
  const first = lines.findIndex((line) => fence.test(line) || delimiterRow.test(line));
  if (first < 0 || lines.slice(0, first).join('').split('"').length % 2 === 0)
    return { table: text, prose: [] };
  const prose: string[] = [];
  let isFenced = false;
  const table = lines.map((line) => {
    if (fence.test(line)) isFenced = !isFenced;
    else if (isPipeTable ? !line.includes('|') : !isFenced) prose.push(line);
    else if (!delimiterRow.test(line)) return isPipeTable ? line.replace(/\*\*|`/g, '') : line;
    return '';
  });
  return { table: table.join('\n'), prose };
}
