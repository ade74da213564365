/// <reference lib="dom" />
import {
  formatReachedLabel,
  formatStepTitle,
  isDone,
  isMilestoneReached,
  isNewLearner,
  nextMilestone,
  nextStep,
  type Outline,
  type Progress,
} from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { markCompletedItems } from './mark-completed-items.ts';
import { readPageOutline, stepAddress } from './page-outline.ts';

/**
 * Checks off completed items in the table of contents, and keeps it up to date. Calls `onResume`
 * with where a returning learner should continue, as a site address (see `addresses.ts`). It isn't
 * called for a new learner or when everything is done.
 */
export function showProgress(onResume: (title: string, address: string) => void): void {
  const { outline } = readPageOutline();
  watchProgress((progress) => {
    markCompletedItems(progress);
    showMilestones(outline, progress);
    const next = nextStep(outline, progress);
    if (next && !isNewLearner(progress)) onResume(formatStepTitle(next), stepAddress(next));
  });
}

/** Marks the milestones that are reached, and expands the next one and shows its progress bar. */
function showMilestones(outline: Outline, progress: Progress): void {
  const next = nextMilestone(outline, progress);
  for (const each of outline.milestones) {
    const { number, items } = each;
    const milestone = document.querySelector(`.short-way > li[value="${number}"]`)!;
    const isNext = number === next?.number;
    const isReached = isMilestoneReached({ items }, progress);
    const done = isReached ? items.length : items.filter((item) => isDone(item, progress)).length;
    const status = milestone.querySelector<HTMLElement>('.milestone-progress')!;
    milestone.toggleAttribute('data-reached', isReached);
    status.hidden = !isReached && !isNext && done === 0;
    status.querySelector('progress')!.value = done;
    status.querySelector('small')!.textContent = isReached
      ? formatReachedLabel(each, progress)
      : t('{done} of {total} done', { done, total: items.length });
    if (isNext) milestone.querySelector('details')?.setAttribute('open', '');
  }
}
