import { pager } from '../../terminal.ts';
import type { Divergence } from './divergence.ts';

/** Shown below the story on a terminal, which displays only its last chapter. */
export const howToSeeAll = `To watch the story step by step, run \`npx course\`, press Esc until you reach the
course map, then press p.
To read the whole story, run: npx course story | ${pager}
`;

/**
 * Formats the first difference from the reference run and which part is responsible. Suggests
 * `--bisect` unless it's already set.
 */
export function formatDivergence(
  { number, expected, received, part }: Divergence,
  own: readonly string[],
  bisect = false,
): string {
  const lines = [
    '',
    `Your files and the reference solutions first diverge at sentence ${number}:`,
    `  expected  ${expected ?? 'nothing more'}`,
    `  received  ${received ?? 'nothing more'}`,
    ...(part === null ? [] : [formatResponsiblePart(part, own.includes(part))]),
    ...(bisect ? [] : [bisectHint]),
  ];
  return `${lines.join('\n')}\n`;
}

const bisectHint =
  'The cause may be in another file. Add --bisect to find it by swapping in reference solutions.';

function formatResponsiblePart(part: string, isOwn: boolean): string {
  const owner = isOwn ? `your ${part}` : `the reference solution for ${part}`;
  return `That step is handled by ${owner}.`;
}

/** Formats which of the learner's files break the story. */
export function formatCulprits(culprits: readonly (readonly string[])[]): string {
  const lines = culprits.map((ids) =>
    ids.length === 1
      ? `Your ${ids[0]} breaks the story: it stops early even with reference solutions for everything else.`
      : `The story stops early when these files of yours run together, though each one works alone: ${ids.join(', ')}.`,
  );
  const culpritIds = culprits.flat();
  const rest = `With ${culpritIds.length === 1 ? 'the reference solution in its place' : 'the reference solutions in their place'}, your other files finish the story.`;
  const next = `For details, run "npx course grade ${culpritIds.join(' ')}".`;
  return `\n${[...lines, rest, next].join('\n')}\n`;
}
