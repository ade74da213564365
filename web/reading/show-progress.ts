/// <reference lib="dom" />

import {
  formatPosition,
  formatReachedLabel,
  getChosenAt,
  getMilestoneOf,
  isDone,
  isMilestoneReached,
  isNewLearner,
  listSteps,
  nextMilestone,
  type Outline,
  type PathStep,
  type Progress,
} from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { summaryAddress } from '../frame/addresses.ts';
import { describePassedOver, worksInBrowser } from '../frame/site-steps.ts';
import { pageUrl } from '../frame/site-url.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { applyReadingEvents, queueEvent } from '../storage/reading-events.ts';
import { markCompletedItems } from './mark-completed-items.ts';
import { readPageOutline, stepAddress } from './page-outline.ts';

/**
 * Checks off completed items in the table of contents, keeps it up to date, and lets the reader choose
 * a milestone. Calls `onResume` with where a returning learner should continue, as a site address (see
 * `addresses.ts`). It isn't called for a new learner.
 */
export function showProgress(onResume: (note: string, address: string) => void): void {
  const { outline } = readPageOutline();
  watchProgress((progress) => {
    const [next] = listSteps(outline, progress, worksInBrowser);
    markCompletedItems(progress);
    showMilestones(outline, progress);
    offerChoices(outline, progress, next);
    if (isNewLearner(progress)) return;
    const title = next ? formatPosition(next, progress) : t('What you’ve built');
    const note = [title, describePassedOver(outline, progress, next)].filter(Boolean).join(' · ');
    onResume(note, next ? stepAddress(next) : summaryAddress);
  }, outline);
}

/** Shows the button that chooses each milestone with something left, and opens its next step. */
function offerChoices(outline: Outline, progress: Progress, next?: PathStep): void {
  for (const button of document.querySelectorAll<HTMLElement>('button[data-choose]')) {
    const milestone = button.dataset.choose || null;
    const event = { at: Math.max(Date.now(), getChosenAt(progress) + 1), milestone };
    const [step] = listSteps(outline, applyReadingEvents(progress, [event]), worksInBrowser);
    button.hidden = milestone
      ? getMilestoneOf(outline, step)?.id !== milestone
      : !step?.heart || next?.heart === true;
    button.onclick = () => {
      queueEvent({ ...event, at: Math.max(Date.now(), event.at) });
      location.assign(pageUrl(stepAddress(step!)));
    };
  }
}

/** Marks the milestones that are reached, and expands the next one and shows its progress bar. */
function showMilestones(outline: Outline, progress: Progress): void {
  const next = nextMilestone(outline, progress, worksInBrowser);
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
