import { formatStepTitle, type PathStep } from '../learner/index.ts';
import { t } from '../text/messages.ts';

/** The wording for skipping a step, which every front end shares. */
export const skipWords = {
  question: (step: PathStep) => t('Skip “{title}”?', { title: formatStepTitle(step) }),
  consequence: () =>
    t("You haven't finished it. It will be marked as skipped, and you can return at any time."),
  mark: () => t('status::skipped'),
};
