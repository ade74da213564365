import { pathToFileURL } from 'node:url';
import {
  fillOutOption,
  formatLearnerName,
  type Penalties,
  type Penalty,
} from '../../../classroom/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { pluralize } from '../../../text/words.ts';
import { printWrapped } from './print-wrapped.ts';

/** A list up to this long is printed in full. */
const maxFullList = 10;
/**
 * In a longer list, each reason shows the details for its first learner, plus this many more names.
 */
const maxNames = 3;
const maxDetailLength = 240;

/**
 * Prints who got a late penalty, a zero or no grade. `page` is the path of the class report, which
 * has the full lists.
 */
export function printPenalties(penalties: Penalties, out: string, page: string | null): void {
  const lines = formatPenalties(penalties);
  if (lines.length === 0) return;
  const link = page && `\nFull details: ${pathToFileURL(page)}#penalties\n`;
  printWrapped(`${fillOutOption(lines.join('\n'), out)}\n${link ?? ''}`);
}

/**
 * Formats the lists, grouped by reason. The number of lines doesn't grow with the class size.
 */
export function formatPenalties({ late, lowered, zero, ungraded }: Penalties): string[] {
  const lateness = late.map((penalty) => {
    return {
      ...penalty,
      detail: `lost ${penalty.cost}\n${penalty.detail}\nDue ${penalty.deadline}`,
    };
  });
  const shorten = (penalty: Penalty) => {
    return {
      ...penalty,
      detail: escapeControlChars(penalty.detail.replace(/\s+/g, ' '), maxDetailLength),
    };
  };
  return [
    ...formatList('Late penalties', lateness),
    ...formatList('An earlier attempt was worth more', lowered),
    ...formatList('Scored zero', zero.map(shorten)),
    ...formatList('No grade', ungraded.map(shorten)),
  ];
}

function formatList(title: string, penalties: readonly Penalty[]): string[] {
  if (penalties.length === 0) return [];
  const learners = new Set(penalties.map(({ learner }) => learner.id)).size;
  const isShort = penalties.length <= maxFullList;
  const groups = [...Map.groupBy(penalties, ({ reason }) => reason)];
  return [
    `\n${title} (${pluralize(learners, 'student')}):`,
    ...groups.flatMap(([reason, group]) => {
      const explained = group
        .filter(({ detail }) => detail !== '')
        .slice(0, isShort ? undefined : 1);
      const rest = group.filter((penalty) => !explained.includes(penalty));
      const names = rest
        .slice(0, isShort ? undefined : maxNames)
        .map(({ learner }) => formatLearnerName(learner))
        .join(', ');
      const more = !isShort && rest.length > maxNames ? ` and ${rest.length - maxNames} more` : '';
      return [
        `  ${reason}${isShort ? '' : ` (${group.length})`}:`,
        ...explained.map(
          (penalty) =>
            `    ${formatLearnerName(penalty.learner)}: ${penalty.detail.replaceAll('\n', '\n      ')}`,
        ),
        ...(names === '' ? [] : [`    ${names}${more}`]),
      ];
    }),
  ];
}
