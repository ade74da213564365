import { pager } from '../../terminal.ts';
import type { Divergence } from './divergence.ts';

/** What a terminal says below the story, of which it shows only the end. */
export const howToSeeAll = `To watch the story step by step, run \`npx course\`, press Esc until you reach the
course map, then press p.
To read the whole story, run: npx course story | ${pager}
`;

/** What went another way than with the references, whose work that is and, unless the bisect follows, that there is one. */
export function divergenceText(
  { number, expected, received, part }: Divergence,
  own: readonly string[],
  bisect = false,
): string {
  const lines = [
    '',
    `Your files and the reference solutions first diverge at sentence ${number}:`,
    `  expected  ${expected ?? 'nothing more'}`,
    `  received  ${received ?? 'nothing more'}`,
    ...(part === null ? [] : [workText(part, own.includes(part))]),
    ...(bisect ? [] : [advice]),
  ];
  return `${lines.join('\n')}\n`;
}

const advice =
  'The cause may be in another file. Add --bisect to find it by swapping in reference solutions.';

function workText(part: string, isOwn: boolean): string {
  const whose = isOwn ? `your ${part}` : `the reference solution for ${part}`;
  return `That step is handled by ${whose}.`;
}

/** Which of the learner's files break the story. */
export function culpritText(culprits: readonly (readonly string[])[]): string {
  const lines = culprits.map((ids) =>
    ids.length === 1
      ? `Your ${ids[0]} breaks the story: it stops early even with reference solutions for everything else.`
      : `The story stops early when these files of yours run together, though each one works alone: ${ids.join(', ')}.`,
  );
  const all = culprits.flat();
  const rest = `With ${all.length === 1 ? 'the reference solution in its place' : 'the reference solutions in their place'}, your other files finish the story.`;
  const next = `For details, run "npx course grade ${all.join(' ')}".`;
  return `\n${[...lines, rest, next].join('\n')}\n`;
}
