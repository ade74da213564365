import {
  type Domain,
  domainsOf,
  exams,
  type Goal,
  type GoalNeed,
  isInDomain,
} from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import { getUnmetNeeds } from '../goal/goal-list.ts';
import { drawGoals } from './draw-goals.ts';
import type { Drill, DrillRequest } from './drill-state.ts';
import { formatUnavailableGoals } from './wording.ts';

const minutesPerGoal = 6;

/**
 * Picks a drill's goals, excluding those that need anything in `lacking`, and those with stages,
 * which take too long. Throws UsageError.
 */
export function planDrill(
  allGoals: readonly Goal[],
  request: DrillRequest,
  lacking: readonly GoalNeed[],
): Drill {
  const domains = findDomains(request);
  const candidates = allGoals
    .filter((goal) => !goal.laterStages && domains.some((domain) => isInDomain(goal, domain)))
    .map((goal) => ({ goal, lacks: getUnmetNeeds(goal, { lacking }) }));
  const leftOut = candidates.filter(({ lacks }) => lacks.length > 0);
  const available = candidates.filter((each) => !leftOut.includes(each)).map(({ goal }) => goal);
  const goals = drawGoals(available, domains, request.goals, request.seed);
  if (goals.length === 0)
    throw new UsageError(
      joinSentences([
        t('No goals are available for this drill.'),
        ...formatUnavailableGoals(leftOut),
      ]),
      t('Choose another domain. To list all goals, run `npx course cluster goal`.'),
    );
  const { minutes = goals.length * minutesPerGoal } = request;
  return { exam: domains[0].exam, domains, goals, requestedCount: request.goals, minutes, leftOut };
}

function findDomains({ exam, domain }: DrillRequest): [Domain, ...Domain[]] {
  const matchingExams = exams.filter((each) => (exam?.toLowerCase() ?? each) === each);
  if (matchingExams.length === 0)
    throw new UsageError(t('Unknown exam "{exam}".', { exam: exam! }), t('Choose cka or ckad.'));
  for (const each of matchingExams) {
    const [first, ...rest] = domainsOf(each).filter(
      ({ name }) => (domain?.toLowerCase() ?? name) === name,
    );
    if (first) return [first, ...rest];
  }
  const lines = exams.map(
    (each) =>
      `  --exam ${each}: ${domainsOf(each)
        .map(({ name }) => name)
        .join(', ')}`,
  );
  throw new UsageError(
    exam
      ? t('Unknown domain "{domain}" for the {exam}.', {
          domain: domain!,
          exam: exam.toUpperCase(),
        })
      : t('Unknown domain "{domain}".', { domain: domain! }),
    [t('Choose one of these:'), ...lines].join('\n'),
  );
}
