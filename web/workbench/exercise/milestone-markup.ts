import {
  findMilestoneOf,
  isDone,
  isMilestoneReached,
  listCoreMilestones,
  type Milestone,
} from '../../../learner/index.ts';
import { type Markup, markup } from '../../../text/index.ts';
import { joinSentences, msg, t } from '../../../text/messages.ts';
import { inlineCodeMarkup } from '../code-markup.ts';
import type { VerdictOptions } from '../verdict/verdict-options.ts';

/** Renders the progress toward the exercise's milestone. */
export function milestoneProgressMarkup(options: VerdictOptions): Markup | null {
  const milestone = findMilestone(options);
  if (!milestone) return null;
  const { progress } = options;
  const { items } = milestone;
  const done = isMilestoneReached(milestone, progress)
    ? items
    : items.filter((item) => isDone(item, progress));
  return markup`<label><progress max="${items.length}" value="${done.length}"></progress> ${describe(milestone.heart ? msg('Milestone {number} of {total}: {title}') : msg('Milestone {number}: {title}'), milestone, options)}</label>`;
}

/**
 * Renders what follows a pass: the milestone, if it's reached, and an offer to download the workspace.
 * Beyond the core path, every exercise is worth a backup.
 */
export function milestoneReachedMarkup(options: VerdictOptions): Markup | null {
  const milestone = findMilestone(options);
  const isReached = milestone && isMilestoneReached(milestone, options.progress);
  if (milestone?.heart && !isReached) return null;
  return markup`<div class="milestone-reached">
${isReached ? markup`<h2>${describe(milestone.heart ? msg('Milestone {number} of {total} built: {title}') : msg("You've built everything for “{title}”."), milestone, options)}</h2>` : null}
${options.exercise.does ? markup`<p>${inlineCodeMarkup(joinSentences([t('Your code works.'), t(options.exercise.does)]))}</p>` : null}
<p class="muted">${options.storageRisk ?? t('This browser has the only copy of your work, so now is a good time for a backup.')}</p>
<button type="button" data-download>${t('Download your work')}</button></div>`;
}

function findMilestone({ outline, exercise }: VerdictOptions): Milestone | undefined {
  return findMilestoneOf(outline, { kind: 'exercise', id: exercise.id });
}

function describe(
  messageId: string,
  { number }: Milestone,
  { outline, text }: VerdictOptions,
): string {
  return t(messageId, {
    number,
    total: listCoreMilestones(outline).length,
    title: text.milestone!,
  });
}
