/// <reference lib="dom" />

import type { Milestone, Progress } from '../../learner/index.ts';
import { getCheckpointStatus, isDone, isLeftSkipped } from '../../learner/index.ts';
import { challengeWords, hasWon, skipWords } from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { readItem } from './page-outline.ts';

/** Adds a check mark to every link to a completed item, and labels the skipped ones. */
export function markCompletedItems(progress: Progress): void {
  for (const link of document.querySelectorAll<HTMLElement>('a[data-kind]')) {
    const item = readItem(link);
    markSkip(link, isLeftSkipped(item, progress));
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

function markSkip(link: HTMLElement, isSkipped: boolean): void {
  const mark = link.querySelector('.skip-mark');
  if (!isSkipped) mark?.remove();
  if (!isSkipped || mark) return;
  const label = { className: 'skip-mark muted', textContent: ` (${skipWords.mark()})` };
  link.querySelector('.item-title')!.append(Object.assign(document.createElement('span'), label));
}

function addMark(link: HTMLElement, ariaLabel: string): void {
  if ('done' in link.dataset) return;
  link.dataset.done = '';
  const mark = { className: 'done-mark', role: 'img', ariaLabel, textContent: '✓' };
  link.querySelector('.item-title')!.append(Object.assign(document.createElement('span'), mark));
}
