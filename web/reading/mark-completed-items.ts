/// <reference lib="dom" />

import type { Milestone, Progress } from '../../learner/index.ts';
import { getCheckpointStatus, isDone } from '../../learner/index.ts';
import { challengeWords, hasWon } from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { readItem } from './page-outline.ts';

/** Adds a check mark to every link to a completed item, and labels skipped checkpoints. */
export function markCompletedItems(progress: Progress): void {
  for (const link of document.querySelectorAll<HTMLElement>('a[data-kind]')) {
    const item = readItem(link);
    if (isDone(item, progress))
      addMark(link, item.kind === 'lesson' ? t('progress::read') : t('passed'));
  }
  for (const link of document.querySelectorAll<HTMLElement>('a[data-checkpoint]')) {
    const status = getCheckpointStatus(readMilestone(link), progress);
    if (status === 'finished') addMark(link, t('progress::finished'));
    if (status === 'skipped') link.lastElementChild!.textContent = t('task skipped');
  }
  for (const link of document.querySelectorAll<HTMLElement>('a[data-challenge]')) {
    if (hasWon(link.dataset.challenge!, progress)) addMark(link, challengeWords.status(true));
  }
}

/** Returns the milestone of a link to a checkpoint. */
function readMilestone({ dataset }: HTMLElement): Pick<Milestone, 'id' | 'goal'> {
  return { id: dataset.checkpoint!, goal: dataset.goal! };
}

function addMark(link: HTMLElement, ariaLabel: string): void {
  if ('done' in link.dataset) return;
  link.dataset.done = '';
  const mark = { className: 'done-mark', role: 'img', ariaLabel, textContent: '✓' };
  link.querySelector('.item-title')!.append(Object.assign(document.createElement('span'), mark));
}
