import { joinItems, msg, plural, t } from '../../../text/messages.ts';
import { pager } from '../../terminal.ts';
import type { Divergence } from './divergence.ts';

/** Shown below the story on a terminal, which displays only its last chapter. */
export function howToSeeAll(): string {
  const watch = t(
    'To watch the story step by step, run `npx course`, press Esc until you reach the\ncourse map, then press p.',
  );
  const read = t('To read the whole story, run: npx course story | {pager}', { pager });
  return `${watch}\n${read}\n`;
}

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
    t('Your files and the reference solutions first diverge at sentence {number}:', { number }),
    t('  expected  {sentence}', { sentence: expected ?? t('nothing more') }),
    t('  received  {sentence}', { sentence: received ?? t('nothing more') }),
    ...(part === null ? [] : [formatResponsiblePart(part, own.includes(part))]),
    ...(bisect ? [] : [t(bisectHint)]),
  ];
  return `${lines.join('\n')}\n`;
}

const bisectHint = msg(
  'The cause may be in another file. Add --bisect to find it by swapping in reference solutions.',
);

function formatResponsiblePart(part: string, isOwn: boolean): string {
  return isOwn
    ? t('That step is handled by your {part}.', { part })
    : t('That step is handled by the reference solution for {part}.', { part });
}

/** Formats which of the learner's files break the story. */
export function formatCulprits(culprits: readonly (readonly string[])[]): string {
  const lines = culprits.map((ids) =>
    ids.length === 1
      ? t(
          'Your {id} breaks the story: it stops early even with reference solutions for everything else.',
          { id: ids[0]! },
        )
      : t(
          'The story stops early when these files of yours run together, though each one works alone: {ids}.',
          { ids: joinItems(ids) },
        ),
  );
  const culpritIds = culprits.flat();
  const rest = plural(
    'With the reference solution in its place, your other files finish the story.',
    'With the reference solutions in their place, your other files finish the story.',
    culpritIds.length,
  );
  const next = t('For details, run "npx course grade {ids}".', { ids: culpritIds.join(' ') });
  return `\n${[...lines, rest, next].join('\n')}\n`;
}
