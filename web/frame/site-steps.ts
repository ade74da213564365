// The site follows the same steps as the terminal, except for those that need the installed course.

import {
  countQuestionsLeft,
  formatStepTitle,
  isSameItem,
  listSteps,
  type Outline,
  type PathStep,
  type Progress,
} from '../../learner/index.ts';
import { skipWords } from '../../presenter/index.ts';
import { joinWithAnd, t } from '../../text/messages.ts';
import { missingFeatures } from '../grading/missing-features.ts';

/** A checkpoint's questions work in a browser, but its task doesn't, and neither does any goal. */
export function worksInBrowser(step: PathStep, progress: Progress): boolean {
  if (step.kind === 'checkpoint') return countQuestionsLeft(step, progress) > 0;
  if (step.kind === 'goal') return false;
  return step.kind !== 'exercise' || !missingFeatures[step.id];
}

/** Names the steps that the site passes over to get to `next`, or returns an empty string. */
export function describePassedOver(outline: Outline, progress: Progress, next?: PathStep): string {
  const steps = listSteps(outline, progress);
  const index = steps.findIndex((step) => isSameItem(step, next));
  const passed = steps
    .slice(0, index < 0 ? undefined : index)
    .filter((step) => !worksInBrowser(step, progress));
  if (passed.length === 0) return '';
  const checkpoints = passed.filter(({ kind }) => kind === 'checkpoint');
  const counted = checkpoints.length > 1 ? checkpoints : [];
  const names = passed
    .filter((step) => !counted.some((each) => each === step))
    .map((step) => t('“{title}”', { title: formatStepTitle(step) }));
  if (counted.length > 0) names.push(t('{count} checkpoints', { count: counted.length }));
  return t('Finishing {steps} needs the installed course.', { steps: joinWithAnd(names) });
}

/**
 * Returns whether a click on Next may go ahead, and asks first if it skips a step. The second half
 * of a double click never does, because the link has changed under the pointer by then.
 */
export function acceptsNextClick({ detail }: MouseEvent, skipped: PathStep | undefined): boolean {
  if (detail > 1) return false;
  return !skipped || confirm(`${skipWords.question(skipped)}\n\n${skipWords.consequence()}`);
}

/** With a modifier key, a click opens the link elsewhere or downloads it. */
export function hasModifier({ altKey, ctrlKey, metaKey, shiftKey }: MouseEvent): boolean {
  return altKey || ctrlKey || metaKey || shiftKey;
}
