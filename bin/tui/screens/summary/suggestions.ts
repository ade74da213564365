import { realApiserverLessonId } from '../../../../exercises/index.ts';
import { formatStepTitle, nextStep } from '../../../../learner/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

/** Something to do after finishing the core path or the course. */
export interface Suggestion {
  readonly title: string;
  /** Returns the description, or null if the suggestion doesn't apply to this learner. */
  readonly text: (context: ScreenContext) => string | null;
  /** A command to run in the workspace. */
  readonly command?: string;
}

/** In the order the final summary lists them. */
export const suggestions: readonly Suggestion[] = [
  {
    title: msg('Go on call.'),
    text: () => t('Press o to find out why a service is down, and fix it.'),
  },
  {
    title: msg('Continue the course.'),
    text: ({ outline, progress }) => {
      const next = nextStep(outline, progress);
      if (next?.kind === 'milestone') return t('Press Enter to choose your next milestone.');
      return next ? t('Press Enter to open “{title}”.', { title: formatStepTitle(next) }) : null;
    },
  },
  {
    title: msg('Fix a broken cluster.'),
    text: () => t('Each goal is a small puzzle to solve with kubectl.'),
    command: 'npx course cluster goal',
  },
  {
    title: msg('Use your own cluster.'),
    text: () => t('Press K to watch it live. For kubectl, run:'),
    command: 'npx course cluster up && npx course cluster shell',
  },
  {
    title: msg('Try real Kubernetes.'),
    text: ({ outline, progress }) =>
      nextStep(outline, progress)?.id === realApiserverLessonId
        ? null
        : t('One lesson runs your code with the real kube-apiserver.'),
    command: `npx course read ${realApiserverLessonId}`,
  },
  {
    title: msg('Test your cluster.'),
    text: () => t('Run our own checks, which are modeled on the Kubernetes conformance tests.'),
    command: 'npx course cluster check',
  },
];
