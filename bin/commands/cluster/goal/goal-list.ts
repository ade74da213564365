import {
  domains,
  exams,
  type Goal,
  type GoalNeed,
  type GoalRecord,
  getPendingStage,
} from '../../../../cluster/index.ts';
import { listTopics, selectTopic } from '../../../../content/index.ts';
import { firstOutageId } from '../../../../exercises/index.ts';
import { isReached, listNextGoals, type Progress } from '../../../../learner/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import {
  type Line,
  line,
  type PrintOptions,
  renderLines,
  truncateAtWord,
} from '../../../../text/index.ts';
import { joinItems, joinSentences, msg, t } from '../../../../text/messages.ts';
import { formatNeeds, suggestForUnavailableGoals } from './prerequisites.ts';
import { renderMarkdown } from './wording.ts';

/** The learner's progress and machine, which personalize the list. */
export interface PlayerStatus {
  readonly progress: Progress;
  /** The prerequisites that this machine is missing. */
  readonly lacking: readonly GoalNeed[];
  /** The attempts that are waiting to be continued. */
  readonly inProgress?: readonly GoalRecord[];
  /** Whether an assignment decides what comes next. */
  readonly isAssigned?: boolean | undefined;
}

const levels = { easy: msg('Easy'), medium: msg('Medium'), hard: msg('Hard') };
const domainNames = [...new Set(domains.map(({ name }) => name))];

/**
 * Formats the list of goals, which are kubectl tasks that the learner solves on their own cluster.
 * They're grouped by difficulty, optionally for only one domain of the CKA or CKAD exam, or one
 * topic. Throws UsageError for an unknown domain. The list is taller than a terminal, so the most
 * useful lines come last.
 */
export function formatGoalList(
  allGoals: readonly Goal[],
  player: PlayerStatus,
  style: PrintOptions,
  domain?: string,
  topic?: string,
): string {
  const inTopic = topic === undefined ? allGoals : selectTopic(allGoals, topic);
  const goals = domain === undefined ? inTopic : selectDomain(inTopic, domain);
  if (goals.length === 0 && topic && domain)
    throw new UsageError(
      t('No goal about "{topic}" is in the domain "{domain}".', { topic, domain }),
      t('Try it without `--domain`.'),
    );
  const rows = groupGoals(goals).flatMap((section) => [
    line(formatHeading(section, player), 'heading'),
    ...section.flatMap((goal) => formatGoalRow(goal, allGoals, player, domain)),
    [],
  ]);
  const table = renderLines(
    rows.map((row) => truncateAtWord(row, style.width)),
    style,
  );
  const footer = [
    ...suggestForUnavailableGoals(goals.flatMap((goal) => getUnmetNeeds(goal, player))),
    ...(domain === undefined ? [] : [formatDomainWeight(domain)]),
    ...(domain === undefined && topic === undefined ? describeFilters(goals) : []),
    ...introduceOutages(goals, player),
    t('{progress}. {suggestion}', {
      progress: formatReachedCount(goals, player),
      suggestion: suggestNextGoal(goals, player),
    }),
  ];
  return table + renderMarkdown(footer.join('\n\n'));
}

/** Groups the goals by level and kind, followed by all outages. */
function groupGoals(goals: readonly Goal[]): Goal[][] {
  const byLevel = Object.keys(levels).flatMap((level) =>
    ['repair', 'build'].map((kind) =>
      goals.filter((goal) => goal.kind === kind && goal.level === level),
    ),
  );
  const outages = goals.filter(({ kind }) => kind === 'outage');
  return [...byLevel, outages].filter((section) => section.length > 0);
}

function formatHeading(section: readonly Goal[], player: PlayerStatus): string {
  const { kind, level } = section[0]!;
  const values = { level: t(levels[level]), progress: formatReachedCount(section, player) };
  if (kind === 'outage') return t('Outages: {progress}', values);
  return kind === 'build'
    ? t('{level}, build tasks: {progress}', values)
    : t('{level}: {progress}', values);
}

function introduceOutages(goals: readonly Goal[], { progress }: PlayerStatus): string[] {
  return goals
    .filter((goal) => goal.name === firstOutageId && !isReached(goal, progress))
    .map(({ name }) =>
      t(
        "In an outage, you're on call: you restore service, then prevent a repeat. Start with `npx course cluster goal {name}`.",
        { name },
      ),
    );
}

function describeFilters(goals: readonly Goal[]): string[] {
  return [
    t(
      'To list the goals about one topic, name it, as in `npx course cluster goal rbac`. The topics are: {topics}.',
      { topics: joinItems(listTopics(goals)) },
    ),
    t(
      'In each goal, you use kubectl to fix or build something on your cluster. To list a single CKA or CKAD domain, add `--domain` with one of these: {domains}.',
      { domains: joinItems(domainNames) },
    ),
  ];
}

/**
 * Suggests the next unreached goal, preferring one that can run on this machine.
 */
export function suggestNextGoal(
  goals: readonly Goal[],
  player: PlayerStatus,
  played?: Goal,
): string {
  const open = played ? undefined : player.inProgress?.[0];
  if (open) return t('To continue: npx course cluster goal {name}', { name: open.goal });
  if (player.isAssigned) return t('See your assignment for what comes next: npx course list');
  const unreached = listNextGoals(goals, player.progress, played);
  const next = unreached.find((goal) => getUnmetNeeds(goal, player).length === 0) ?? unreached[0];
  return next
    ? t('Next: npx course cluster goal {name}', { name: next.name })
    : t('You can repeat any goal.');
}

function selectDomain(goals: readonly Goal[], domain: string): Goal[] {
  if (domainNames.includes(domain))
    return goals.filter((goal) => exams.some((exam) => goal[exam] === domain));
  throw new UsageError(
    t('Unknown domain "{domain}".', { domain }),
    t('Choose one of these: {domains}', { domains: joinItems(domainNames) }),
  );
}

function formatGoalRow(
  goal: Goal,
  allGoals: readonly Goal[],
  player: PlayerStatus,
  domain?: string,
): Line[] {
  const maxLength = (names: readonly string[]) => Math.max(...names.map(({ length }) => length));
  const name = goal.name.padEnd(maxLength(allGoals.map((each) => each.name)));
  const domainColumn =
    domain === undefined ? (goal.cka ?? goal.ckad ?? '').padEnd(maxLength(domainNames) + 1) : '';
  const record = player.inProgress?.find((each) => each.goal === goal.name);
  const openMark = record ? line('▸', 'warning') : line('·');
  const mark = isReached(goal, player.progress) ? line('✓', 'pass') : openMark;
  const row = [...mark, ...line(` ${name} `), ...line(domainColumn, 'muted'), ...line(goal.title)];
  const tools = formatNeeds(getUnmetNeeds(goal, player));
  const notes = [
    record && describeAttempt(goal, record),
    tools && t('needs {tools} (missing on this computer)', { tools }),
  ];
  return [row, ...notes.flatMap((note) => (note ? [line(`    ${note}`, 'warning')] : []))];
}

function describeAttempt({ laterStages }: Goal, record: GoalRecord): string {
  if (!laterStages) return t('in progress');
  const values = { number: getPendingStage(record) + 1, total: laterStages.length + 1 };
  return t('in progress, at stage {number} of {total}', values);
}

function formatDomainWeight(domain: string): string {
  return joinSentences(
    domains
      .filter(({ name }) => name === domain)
      .map(({ exam, title, weight }) =>
        t('"{title}" is {weight}% of the {exam}.', {
          title: t(title),
          weight,
          exam: exam.toUpperCase(),
        }),
      ),
  );
}

function formatReachedCount(goals: readonly Goal[], player: PlayerStatus): string {
  return t('{reached} of {total} reached', {
    reached: goals.filter((goal) => isReached(goal, player.progress)).length,
    total: goals.length,
  });
}

/** Returns the goal's prerequisites that this machine is missing. */
export function getUnmetNeeds(
  { needs = [] }: Goal,
  { lacking }: Pick<PlayerStatus, 'lacking'>,
): GoalNeed[] {
  return needs.filter((need) => lacking.includes(need));
}
