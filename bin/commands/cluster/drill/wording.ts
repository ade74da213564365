import { type Domain, type Exam, type Goal, isInDomain } from '../../../../cluster/index.ts';
import { addGoalNotice } from '../../../../content/index.ts';
import type { UsageError } from '../../../../platform/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import {
  joinItems,
  joinSentences,
  joinWithAnd,
  msg,
  plural,
  t,
} from '../../../../text/messages.ts';
import { suggestForUnavailableGoals } from '../goal/prerequisites.ts';
import {
  formatNamespaceNote,
  formatShellBlock,
  renderMarkdown,
  suggestModelSolution,
} from '../goal/wording.ts';
import type {
  Drill,
  DrillRequest,
  Outcome,
  Round,
  RoundPosition,
  UnavailableGoal,
} from './drill-state.ts';

const shellCommand = 'npx course cluster shell --drill';

/** Exam topics that the drill doesn't cover. See docs/goals.md for the full list. */
const uncoveredTopics: Readonly<Record<Exam, string>> = {
  cka: msg(
    'The real CKA also asks you to install and upgrade a cluster with kubeadm, and to work on its machines.',
  ),
  ckad: msg('The real CKAD also asks you to build container images.'),
};

const outcomeLabels: Readonly<Record<Outcome, string>> = {
  reached: msg('outcome::reached'),
  skipped: msg('outcome::skipped'),
  open: msg('outcome::stopped'),
  'out-of-time': msg('outcome::out of time'),
  failed: msg('outcome::failed to run'),
  'not-begun': msg('outcome::not started'),
};

/**
 * Formats the introduction shown before the first goal. `cd` is the command that changes to the
 * workspace.
 */
export function formatDrillIntro(
  { exam, domains, goals, requestedCount, minutes, leftOut }: Drill,
  cd: string,
): string {
  const name = exam.toUpperCase();
  const selectionNote =
    domains.length === 1
      ? t('The goals are from the {exam} domain "{domain}".', {
          exam: name,
          domain: t(domains[0]!.title),
        })
      : t('The goals are weighted by domain, like the {exam}.', { exam: name });
  const shortageNote =
    goals.length < requestedCount
      ? plural('Only {count} goal is available.', 'Only {count} goals are available.', goals.length)
      : '';
  const title = t('Drill: {goals} in {time}', {
    goals: plural('{count} goal', '{count} goals', goals.length),
    time: plural('{count} minute', '{count} minutes', minutes),
  });
  return renderParagraphs(
    `# ${title}`,
    joinSentences([
      selectionNote,
      shortageNote,
      t('In some you fix something, and in others you build something.'),
      t(uncoveredTopics[exam]),
    ]),
    ...formatUnavailableGoals(leftOut),
    t('Work in a second terminal, and keep it open for the whole drill:'),
    formatShellBlock(`${cd} && ${shellCommand}`),
  );
}

/** Lists the goals that can't run on this machine, and why. */
export function formatUnavailableGoals(leftOut: readonly UnavailableGoal[]): string[] {
  if (leftOut.length === 0) return [];
  const names = leftOut.map(({ goal, lacks }) =>
    t('{name} (needs {tools})', { name: goal.name, tools: joinWithAnd(lacks) }),
  );
  return [
    t("Left out because they can't run on this computer: {goals}.", { goals: joinItems(names) }),
    ...suggestForUnavailableGoals(leftOut.flatMap(({ lacks }) => lacks)),
  ];
}

/** Formats a goal's task. Omits the domain, which would give too much away. */
export function formatRoundStart(goal: Goal, position: RoundPosition): string {
  const title = `# ${t('Goal {number} of {count}: {title}', { number: position.number, count: position.count, title: goal.title })}`;
  const throwawayNote = t(
    'This goal runs on a throwaway cluster. A shell opened with `{command}` switches to it automatically.',
    { command: shellCommand },
  );
  return renderParagraphs(
    title,
    addGoalNotice(goal, goal.task) + formatNamespaceNote(goal),
    ...(goal.throwaway ? [throwawayNote] : []),
  );
}

/** Formats the prompt line that shows the time left. */
export function formatClock({ msLeft, skipped }: RoundPosition): string {
  const time = formatTimeLeft(msLeft);
  return skipped.length > 0
    ? `${t('[{time} left] hint, skip, back or stop:', { time })} `
    : `${t('[{time} left] hint, skip or stop:', { time })} `;
}

/** Formats the prompt line after the last goal, while some are still skipped. */
export function formatLastChance(msLeft: number): string {
  return `${t('[{time} left] back or stop:', { time: formatTimeLeft(msLeft) })} `;
}

function formatTimeLeft(ms: number): string {
  return ms > 60_000
    ? t('{minutes} min', { minutes: Math.ceil(ms / 60_000) })
    : t('{seconds} s', { seconds: Math.ceil(ms / 10_000) * 10 });
}

/** Lists the goals that the player can go back to after the last one. */
export function formatSkippedGoals(goals: readonly Goal[], { skipped }: RoundPosition): string {
  return renderParagraphs(
    t(
      'You still have time for the goals that you skipped. To see your results instead, type `stop`.',
    ),
    skipped.map((number) => `- \`back ${number}\`: ${goals[number - 1]!.title}`).join('\n'),
  );
}

/** Formats the reply to a `back` that doesn't name a skipped goal. */
export function formatNotSkipped(skipped: readonly number[]): string {
  return renderParagraphs(
    skipped.length === 0
      ? t("There's no skipped goal to go back to.")
      : t('You can only go back to a goal that you skipped: {commands}.', {
          commands: joinItems(skipped.map((number) => `\`back ${number}\``)),
        }),
  );
}

/** Formats the help shown when the player types a shell command into the drill's terminal. */
export function formatUnknownInput(): string {
  return renderParagraphs(
    t(
      'This terminal only tracks the drill, and accepts `hint`, `skip`, `back` or `stop`. For your own commands, open a second terminal and run:',
    ),
    formatShellBlock(shellCommand),
  );
}

/** With the goal's `number`, also explains how to return to it if it was skipped. */
export function formatRoundEnd({ goal, outcome, elapsedMs }: Round, number?: number): string {
  return renderParagraphs(
    `**${t('{name}: {outcome} after {time}.', { name: goal.name, outcome: t(outcomeLabels[outcome]), time: formatElapsed(elapsedMs) })}**`,
    ...(outcome === 'skipped' && number
      ? [t('To try it again from the start, type `back {number}` later.', { number })]
      : []),
  );
}

export function formatRoundError({ name }: Goal, { message, fix }: UsageError): string {
  return renderParagraphs(escapeControlChars(`**${name}:** ${message} ${fix}`));
}

/**
 * Formats the explanations of the goals reached, then the results by domain with the lessons to
 * review.
 */
export function formatDrillResult(drill: Drill, rounds: readonly Round[]): string {
  const reached = rounds.filter(isReached);
  const ms = rounds.reduce((sum, round) => sum + round.elapsedMs, 0);
  const nameWidth = Math.max(...rounds.map(({ goal }) => goal.name.length));
  return [
    ...reached.map(({ goal }) =>
      renderParagraphs(
        `## ${t('What happened in {name}', { name: goal.name })}`,
        goal.explanation,
        suggestModelSolution(goal.name),
      ),
    ),
    renderParagraphs(
      `# ${plural('Result: {reached} of {count} goal reached in {time}', 'Result: {reached} of {count} goals reached in {time}', rounds.length, { reached: reached.length, time: formatElapsed(ms) })}`,
    ),
    ...drill.domains
      .flatMap((domain) => formatDomainResult(domain, rounds, nameWidth))
      .map((line) => `${line}\n`),
  ].join('');
}

/** Formats the command that repeats a drill. */
export function formatRepeatCommand({ exam, domain, goals, minutes, seed }: DrillRequest): string {
  const flags = Object.entries({ exam, domain, goals, minutes, seed })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `--${name} ${value}`);
  return `\n${t('To repeat this drill:\n  npx course cluster drill {flags}', { flags: flags.join(' ') })}\n`;
}

function formatDomainResult(
  domain: Domain,
  allRounds: readonly Round[],
  nameWidth: number,
): string[] {
  const rounds = allRounds.filter(({ goal }) => isInDomain(goal, domain));
  if (rounds.length === 0) return [];
  const lessons = new Set(rounds.filter(needsLesson).map(({ goal }) => goal.lesson));
  return [
    t('{domain}: {reached} of {total}', {
      domain: t(domain.title),
      reached: rounds.filter(isReached).length,
      total: rounds.length,
    }),
    ...rounds.map((round) => formatRoundResult(round, nameWidth)),
    ...[...lessons].map((id) => `    ${t('Review: npx course read {id}', { id })}`),
  ];
}

function formatRoundResult(round: Round, nameWidth: number): string {
  const { goal, outcome, elapsedMs, hints } = round;
  const label = t(outcomeLabels[outcome]);
  const result =
    elapsedMs > 0
      ? t('{outcome} after {time}', { outcome: label, time: formatElapsed(elapsedMs) })
      : label;
  const summary =
    hints > 0
      ? plural('{result}, with {count} hint', '{result}, with {count} hints', hints, { result })
      : result;
  return `  ${isReached(round) ? '✓' : '·'} ${goal.name.padEnd(nameWidth)}  ${summary}`;
}

/**
 * Returns whether to suggest the goal's lesson. A goal that the player never saw says nothing about
 * what they know.
 */
function needsLesson({ outcome, hints }: Round): boolean {
  return outcome === 'reached' ? hints > 0 : outcome !== 'not-begun' && outcome !== 'failed';
}

function isReached({ outcome }: Round): boolean {
  return outcome === 'reached';
}

/** Formats a duration as `4 min 5 s`. */
function formatElapsed(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 60
    ? t('{seconds} s', { seconds })
    : t('{minutes} min {seconds} s', { minutes: Math.floor(seconds / 60), seconds: seconds % 60 });
}

function renderParagraphs(...paragraphs: string[]): string {
  return `\n${renderMarkdown(paragraphs.join('\n\n')).trimEnd()}\n\n`;
}
