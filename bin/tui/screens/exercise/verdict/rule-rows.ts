import { type FailureParts, formatRuleNumbers, type Rule } from '../../../../../grader/index.ts';
import { type Line, line, markCode, wrapLine } from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import { messages } from '../wording.ts';
import { labelLines, truncateRows } from './label-lines.ts';

/**
 * Renders a failure's rules in at most `maxRows` rows. The most relevant ones are quoted in full
 * and the rest are listed by number. Only the first is ever truncated.
 */
export function ruleRows(
  { rules, mostRelevant }: Pick<FailureParts, 'rules' | 'mostRelevant'>,
  width: number,
  maxRows: number,
): Line[] {
  const wrap = ({ text, translation }: Rule) => wrapLine(markCode(translation ?? text), width);
  const quote = (rule: Rule) => labelLines(formatRuleNumbers([rule]), wrap(rule));
  const listOthers = (quoted: readonly Rule[]) => {
    const others = rules.filter((rule) => !quoted.includes(rule));
    if (others.length === 0) return [];
    return labelLines(
      t('failure::see'),
      wrapLine(line(messages.rulesOfBrief(formatRuleNumbers(others))), width),
    );
  };
  for (let count = mostRelevant.length; count > 0; count--) {
    const quoted = mostRelevant.slice(0, count);
    const rows = [...quoted.flatMap(quote), ...listOthers(quoted)];
    if (rows.length <= maxRows) return rows;
  }
  const [first] = mostRelevant;
  const others = listOthers(mostRelevant.slice(0, 1));
  if (!first || maxRows <= others.length) return listOthers([]);
  const truncated = truncateRows(wrap(first), maxRows - others.length, width);
  return [...labelLines(formatRuleNumbers([first]), truncated), ...others];
}
