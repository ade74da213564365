import {
  type Domain,
  domainsOf,
  exams,
  type Goal,
  type GoalNeed,
  isInDomain,
} from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { lacksOf } from '../goal/goal-list.ts';
import { drawGoals } from './draw-goals.ts';
import type { Drill, DrillWish } from './drill-state.ts';
import { leftOutText } from './wording.ts';

const minutesPerGoal = 6;

/** Chooses the goals among those that need nothing of `lacking`. Throws UsageError. */
export function planDrill(
  all: readonly Goal[],
  wish: DrillWish,
  lacking: readonly GoalNeed[],
): Drill {
  const domains = findDomains(wish);
  const asked = all
    .filter((goal) => domains.some((domain) => isInDomain(goal, domain)))
    .map((goal) => ({ goal, lacks: lacksOf(goal, { lacking }) }));
  const leftOut = asked.filter(({ lacks }) => lacks.length > 0);
  const playable = asked.filter((each) => !leftOut.includes(each)).map(({ goal }) => goal);
  const goals = drawGoals(playable, domains, wish.goals, wish.seed);
  if (goals.length === 0)
    throw new UsageError(
      ['No goals are available for this drill.', ...leftOutText(leftOut)].join(' '),
      'Choose another domain. To list all goals, run `npx course cluster goal`.',
    );
  const { minutes = goals.length * minutesPerGoal } = wish;
  return { exam: domains[0].exam, domains, goals, wanted: wish.goals, minutes, leftOut };
}

function findDomains({ exam, domain }: DrillWish): [Domain, ...Domain[]] {
  const chosen = exams.filter((each) => (exam?.toLowerCase() ?? each) === each);
  if (chosen.length === 0)
    throw new UsageError(`Unknown exam "${exam}".`, `Choose ${exams.join(' or ')}.`);
  for (const each of chosen) {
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
    `Unknown domain "${domain}"${exam ? ` for the ${exam.toUpperCase()}` : ''}.`,
    ['Choose one of these:', ...lines].join('\n'),
  );
}
