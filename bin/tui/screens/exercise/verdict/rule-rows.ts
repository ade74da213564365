import { type FailureParts, formatRuleNumbers, type Rule } from '../../../../../grader/index.ts';
import { type Line, line, markCode, wrapLine } from '../../../../../text/index.ts';
import { messages } from '../wording.ts';
import { cutRows, labelLines } from './label-lines.ts';

/** The rules of a failure in `most` rows: the nearest ones whole, the others by their numbers. Only the first one is ever cut. */
export function ruleRows(
  { rules, mostRelevant }: Pick<FailureParts, 'rules' | 'mostRelevant'>,
  width: number,
  most: number,
): Line[] {
  const wrap = ({ text, translation }: Rule) => wrapLine(markCode(translation ?? text), width);
  const quote = (rule: Rule) => labelLines(formatRuleNumbers([rule]), wrap(rule));
  const nameOthers = (quoted: readonly Rule[]) => {
    const others = rules.filter((rule) => !quoted.includes(rule));
    if (others.length === 0) return [];
    return labelLines(
      'see',
      wrapLine(line(messages.rulesOfBrief(formatRuleNumbers(others))), width),
    );
  };
  for (let count = mostRelevant.length; count > 0; count--) {
    const quoted = rules.filter((rule) => mostRelevant.slice(0, count).includes(rule));
    const rows = [...quoted.flatMap(quote), ...nameOthers(quoted)];
    if (rows.length <= most) return rows;
  }
  const [first] = mostRelevant;
  const others = nameOthers(mostRelevant.slice(0, 1));
  if (!first || most <= others.length) return nameOthers([]);
  const cut = cutRows(wrap(first), most - others.length, width);
  return [...labelLines(formatRuleNumbers([first]), cut), ...others];
}
