import { mostQuotedRules, nameRules, type Rule } from '../../../../../grader/index.ts';
import { type Line, line } from '../../../../text/line.ts';
import { wrapLine } from '../../../../text/wrap.ts';
import { words } from '../wording.ts';
import { cutRows, labelLines, markCode } from './label-lines.ts';

/** The rules that a failure is about, in the words of the brief and in `most` rows; where they have no room, their numbers. */
export function ruleRows(rules: readonly Rule[], width: number, most: number): Line[] {
  if (rules.length === 0) return [];
  const texts = rules.map(({ text }) => wrapLine(markCode(text), width));
  if (rules.length > Math.min(mostQuotedRules, most))
    return labelLines('read', wrapLine(line(words.rulesOfBrief(nameRules(rules))), width));
  const shares = shareRows(texts, most);
  return rules.flatMap((rule, i) =>
    labelLines(nameRules([rule]), cutRows(texts[i]!, shares[i]!, width)),
  );
}

/** Rows for each text: the longest gives way until all have room. */
function shareRows(texts: readonly Line[][], most: number): number[] {
  const shares = texts.map(({ length }) => length);
  for (let over = texts.flat().length - most; over > 0; over--)
    shares[shares.lastIndexOf(Math.max(...shares))]!--;
  return shares;
}
