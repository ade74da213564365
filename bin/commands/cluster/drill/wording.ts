import { type Domain, type Exam, type Goal, isInDomain } from '../../../../cluster/index.ts';
import type { UsageError } from '../../../../platform/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import { pluralize } from '../../../../text/words.ts';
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
  cka: 'install and upgrade a cluster with kubeadm, and to work on its machines',
  ckad: 'build container images',
};

const outcomeLabels: Readonly<Record<Outcome, string>> = {
  reached: 'reached',
  skipped: 'skipped',
  open: 'stopped',
  'out-of-time': 'out of time',
  failed: 'failed to run',
  'not-begun': 'not started',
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
      ? `The goals are from the ${name} domain "${domains[0]?.title}".`
      : `The goals are weighted by domain, like the ${name}.`;
  const shortageNote =
    goals.length < requestedCount
      ? ` Only ${pluralize(goals.length, 'goal')} ${goals.length === 1 ? 'is' : 'are'} available.`
      : '';
  return renderParagraphs(
    `# Drill: ${pluralize(goals.length, 'goal')} in ${pluralize(minutes, 'minute')}`,
    `${selectionNote}${shortageNote} In some you fix something, and in others you build something. The real ${name} also asks you to ${uncoveredTopics[exam]}.`,
    ...formatUnavailableGoals(leftOut),
    'Work in a second terminal, and keep it open for the whole drill:',
    formatShellBlock(`${cd} && ${shellCommand}`),
  );
}

/** Lists the goals that can't run on this machine, and why. */
export function formatUnavailableGoals(leftOut: readonly UnavailableGoal[]): string[] {
  if (leftOut.length === 0) return [];
  const names = leftOut.map(({ goal, lacks }) => `${goal.name} (needs ${lacks.join(' and ')})`);
  return [`Left out because they can't run on this computer: ${names.join(', ')}.`];
}

/** Formats a goal's task. Omits the domain, which would give too much away. */
export function formatRoundStart(goal: Goal, position: RoundPosition): string {
  const title = `# Goal ${position.number} of ${position.count}: ${goal.title}`;
  const throwawayNote = `This goal runs on a throwaway cluster. A shell opened with \`${shellCommand}\` switches to it automatically.`;
  return renderParagraphs(
    title,
    goal.task + formatNamespaceNote(goal),
    ...(goal.throwaway ? [throwawayNote] : []),
  );
}

/** Formats the prompt line that shows the time left. */
export function formatClock({ msLeft }: RoundPosition): string {
  const time =
    msLeft > 60_000 ? `${Math.ceil(msLeft / 60_000)} min` : `${Math.ceil(msLeft / 10_000) * 10} s`;
  return `[${time} left] hint, skip or stop: `;
}

/** Formats the help shown when the player types a shell command into the drill's terminal. */
export function formatUnknownInput(): string {
  return renderParagraphs(
    'This terminal only tracks the drill, and accepts `hint`, `skip` or `stop`. For your own commands, open a second terminal and run:',
    formatShellBlock(shellCommand),
  );
}

export function formatRoundEnd({ goal, outcome, elapsedMs }: Round): string {
  return renderParagraphs(
    `**${goal.name}: ${outcomeLabels[outcome]} after ${formatElapsed(elapsedMs)}.**`,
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
        `## What happened in ${goal.name}`,
        goal.explanation,
        suggestModelSolution(goal.name),
      ),
    ),
    renderParagraphs(
      `# Result: ${reached.length} of ${pluralize(rounds.length, 'goal')} reached in ${formatElapsed(ms)}`,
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
  return `\nTo repeat this drill:\n  npx course cluster drill ${flags.join(' ')}\n`;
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
    `${domain.title}: ${rounds.filter(isReached).length} of ${rounds.length}`,
    ...rounds.map((round) => formatRoundResult(round, nameWidth)),
    ...[...lessons].map((id) => `    Review: npx course read ${id}`),
  ];
}

function formatRoundResult(round: Round, nameWidth: number): string {
  const { goal, outcome, elapsedMs, hints } = round;
  const time = elapsedMs > 0 ? ` after ${formatElapsed(elapsedMs)}` : '';
  const hintNote = hints > 0 ? `, with ${pluralize(hints, 'hint')}` : '';
  return `  ${isReached(round) ? '✓' : '·'} ${goal.name.padEnd(nameWidth)}  ${outcomeLabels[outcome]}${time}${hintNote}`;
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
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

function renderParagraphs(...paragraphs: string[]): string {
  return `\n${renderMarkdown(paragraphs.join('\n\n')).trimEnd()}\n\n`;
}
