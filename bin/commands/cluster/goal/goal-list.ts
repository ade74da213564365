import { domains, exams, type Goal, type GoalNeed } from '../../../../cluster/index.ts';
import { isReached, type Progress } from '../../../../learner/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { cutAtWord, type Line, line, type PageStyle, printLines } from '../../../../text/index.ts';
import { setPage } from './wording.ts';

/** For whom a list is made. */
export interface Player {
  readonly progress: Progress;
  /** What the player's computer lacks. */
  readonly lacking: readonly GoalNeed[];
}

const levels = { easy: 'Easy', medium: 'Medium', hard: 'Hard' };
const sections = Object.entries(levels).flatMap(([level, title]) => [
  { level, kind: 'repair', title },
  { level, kind: 'build', title: `${title}, build tasks` },
]);
const domainNames = [...new Set(domains.map(({ name }) => name))];

/**
 * The goals by level, or those of one domain. Throws UsageError for an unknown domain.
 * The list is longer than a terminal, so what a player needs first comes last.
 */
export function goalList(
  all: readonly Goal[],
  player: Player,
  style: PageStyle,
  domain?: string,
): string {
  const goals = domain === undefined ? all : selectDomain(all, domain);
  const rows = sections.flatMap(({ kind, level, title }) => {
    const own = goals.filter((goal) => goal.kind === kind && goal.level === level);
    if (own.length === 0) return [];
    const head = line(`${title}: ${countText(own, player)}`, 'heading');
    return [head, ...own.flatMap((goal) => goalLines(goal, all, player, domain)), []];
  });
  const table = printLines(
    rows.map((row) => cutAtWord(row, style.width)),
    style,
  );
  const ending = [
    domain === undefined
      ? `In each goal, you use kubectl to fix or build something on your cluster. To list a single CKA or CKAD domain, add \`--domain\` with one of these: ${domainNames.join(', ')}.`
      : weightText(domain),
    `${countText(goals, player)}. ${nextText(goals, player)}`,
  ];
  return table + setPage(ending.join('\n\n'));
}

/** The first goal that is open, and that the player's computer can play. The search starts after `played` and wraps around. */
export function nextText(goals: readonly Goal[], player: Player, played?: Goal): string {
  const start = goals.findIndex(({ name }) => name === played?.name) + 1;
  const open = [...goals.slice(start), ...goals.slice(0, start)].filter(
    (goal) => !isReached(goal, player.progress),
  );
  const next = open.find((goal) => lacksOf(goal, player).length === 0) ?? open[0];
  return next ? `Next: npx course cluster goal ${next.name}` : 'You can repeat any goal.';
}

function selectDomain(goals: readonly Goal[], domain: string): Goal[] {
  if (domainNames.includes(domain))
    return goals.filter((goal) => exams.some((exam) => goal[exam] === domain));
  throw new UsageError(
    `Unknown domain "${domain}".`,
    `Choose one of these: ${domainNames.join(', ')}`,
  );
}

function goalLines(goal: Goal, all: readonly Goal[], player: Player, domain?: string): Line[] {
  const widest = (names: readonly string[]) => Math.max(...names.map(({ length }) => length));
  const name = goal.name.padEnd(widest(all.map((each) => each.name)));
  const field =
    domain === undefined ? (goal.cka ?? goal.ckad ?? '').padEnd(widest(domainNames) + 1) : '';
  const mark = isReached(goal, player.progress) ? line('✓', 'pass') : line('·');
  const row = [...mark, ...line(` ${name} `), ...line(field, 'muted'), ...line(goal.title)];
  const lacks = lacksOf(goal, player).join(' and ');
  return lacks ? [row, line(`    needs ${lacks} (missing on this computer)`, 'warning')] : [row];
}

function weightText(domain: string): string {
  return domains
    .filter(({ name }) => name === domain)
    .map(({ exam, title, weight }) => `"${title}" is ${weight}% of the ${exam.toUpperCase()}.`)
    .join(' ');
}

function countText(goals: readonly Goal[], player: Player): string {
  return `${goals.filter((goal) => isReached(goal, player.progress)).length} of ${goals.length} reached`;
}

/** What a goal needs and the player's computer lacks. */
export function lacksOf({ needs = [] }: Goal, { lacking }: Pick<Player, 'lacking'>): GoalNeed[] {
  return needs.filter((need) => lacking.includes(need));
}
