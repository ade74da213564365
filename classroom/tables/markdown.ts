const fence = /^\s*(?:```|~~~)/;
const rule = /^(?=.*\|)(?=.*-)[\s|:-]+$/;

/**
 * Parts a text that was copied from a chat or a wiki: the table in its fences or between its bars, and the prose around it.
 * The table's lines keep their numbers. Any other text is all table.
 */
export function unwrapMarkdown(text: string): { table: string; prose: string[] } {
  const lines = text.split(/\r\n|\n|\r/);
  const hasBars = lines.some((line) => rule.test(line));
  // In a quoted cell, a fence belongs to a learner's own text.
  const first = lines.findIndex((line) => fence.test(line) || rule.test(line));
  if (first < 0 || lines.slice(0, first).join('').split('"').length % 2 === 0)
    return { table: text, prose: [] };
  const prose: string[] = [];
  let isFenced = false;
  const table = lines.map((line) => {
    if (fence.test(line)) isFenced = !isFenced;
    else if (hasBars ? !line.includes('|') : !isFenced) prose.push(line);
    else if (!rule.test(line)) return hasBars ? line.replace(/\*\*|`/g, '') : line;
    return '';
  });
  return { table: table.join('\n'), prose };
}
