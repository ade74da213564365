import { type Domain, type Exam, type Goal, isInDomain } from '../../../../cluster/index.ts';
import type { UsageError } from '../../../../platform/index.ts';
import { makeVisible } from '../../../../text/index.ts';
import { countNoun } from '../../../../text/words.ts';
import { asCode, namespaceText, setPage, solutionOffer } from '../goal/wording.ts';
import type { Drill, DrillWish, LeftOut, Outcome, Round, Turn } from './drill-state.ts';

const shellCommand = 'npx course cluster shell --drill';

/** docs/goals.md has the whole list. */
const notHere: Readonly<Record<Exam, string>> = {
  cka: 'install and upgrade a cluster with kubeadm, and to work on its machines',
  ckad: 'build container images',
};

const outcomeWords: Readonly<Record<Outcome, string>> = {
  reached: 'reached',
  skipped: 'skipped',
  open: 'stopped',
  'out-of-time': 'out of time',
  failed: 'failed to run',
  'not-begun': 'not started',
};

/** What a player reads before the first goal. `cd` takes a terminal to the workspace. */
export function openingText(
  { exam, domains, goals, wanted, minutes, leftOut }: Drill,
  cd: string,
): string {
  const name = exam.toUpperCase();
  const choice =
    domains.length === 1
      ? `The goals are from the ${name} domain "${domains[0]?.title}".`
      : `The goals are weighted by domain, like the ${name}.`;
  const few =
    goals.length < wanted
      ? ` Only ${countNoun(goals.length, 'goal')} ${goals.length === 1 ? 'is' : 'are'} available.`
      : '';
  return page(
    `# Drill: ${countNoun(goals.length, 'goal')} in ${countNoun(minutes, 'minute')}`,
    `${choice}${few} In some you fix something, and in others you build something. The real ${name} also asks you to ${notHere[exam]}.`,
    ...leftOutText(leftOut),
    'Work in a second terminal, and keep it open for the whole drill:',
    asCode(`${cd} && ${shellCommand}`),
  );
}

/** Which goals this computer cannot play, and why. */
export function leftOutText(leftOut: readonly LeftOut[]): string[] {
  if (leftOut.length === 0) return [];
  const names = leftOut.map(({ goal, lacks }) => `${goal.name} (needs ${lacks.join(' and ')})`);
  return [`Left out because they can't run on this computer: ${names.join(', ')}.`];
}

/** The task of a goal. Its domain would tell too much. */
export function roundText(goal: Goal, turn: Turn): string {
  const title = `# Goal ${turn.number} of ${turn.count}: ${goal.title}`;
  const where = `This goal runs on a throwaway cluster. A shell opened with \`${shellCommand}\` switches to it automatically.`;
  return page(title, goal.task + namespaceText(goal), ...(goal.throwaway ? [where] : []));
}

/** The line that stays below all others. */
export function clockText({ msLeft }: Turn): string {
  const time =
    msLeft > 60_000 ? `${Math.ceil(msLeft / 60_000)} min` : `${Math.ceil(msLeft / 10_000) * 10} s`;
  return `[${time} left] hint, skip or stop: `;
}

/** What a player reads who types a command where the drill is watched. */
export function unknownLineText(): string {
  return page(
    'This terminal only tracks the drill, and accepts `hint`, `skip` or `stop`. For your own commands, open a second terminal and run:',
    asCode(shellCommand),
  );
}

export function roundEndText({ goal, outcome, ms }: Round): string {
  return page(`**${goal.name}: ${outcomeWords[outcome]} after ${timeText(ms)}.**`);
}

export function troubleText({ name }: Goal, { message, fix }: UsageError): string {
  return page(makeVisible(`**${name}:** ${message} ${fix}`));
}

/** The explanations of the goals that were reached, then the result by domain, with the lessons to read. */
export function resultText(drill: Drill, rounds: readonly Round[]): string {
  const reached = rounds.filter(isReached);
  const ms = rounds.reduce((sum, round) => sum + round.ms, 0);
  const widest = Math.max(...rounds.map(({ goal }) => goal.name.length));
  return [
    ...reached.map(({ goal }) =>
      page(`## What happened in ${goal.name}`, goal.explanation, solutionOffer(goal.name)),
    ),
    page(
      `# Result: ${reached.length} of ${countNoun(rounds.length, 'goal')} reached in ${timeText(ms)}`,
    ),
    ...drill.domains
      .flatMap((domain) => domainLines(domain, rounds, widest))
      .map((line) => `${line}\n`),
  ].join('');
}

/** The command that repeats a drill. */
export function againText({ exam, domain, goals, minutes, seed }: DrillWish): string {
  const flags = Object.entries({ exam, domain, goals, minutes, seed })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `--${name} ${value}`);
  return `\nTo repeat this drill:\n  npx course cluster drill ${flags.join(' ')}\n`;
}

function domainLines(domain: Domain, all: readonly Round[], widest: number): string[] {
  const rounds = all.filter(({ goal }) => isInDomain(goal, domain));
  if (rounds.length === 0) return [];
  const lessons = new Set(rounds.filter(needsLesson).map(({ goal }) => goal.lesson));
  return [
    `${domain.title}: ${rounds.filter(isReached).length} of ${rounds.length}`,
    ...rounds.map((round) => roundLine(round, widest)),
    ...[...lessons].map((id) => `    Review: npx course read ${id}`),
  ];
}

function roundLine(round: Round, widest: number): string {
  const { goal, outcome, ms, hints } = round;
  const time = ms > 0 ? ` after ${timeText(ms)}` : '';
  const help = hints > 0 ? `, with ${countNoun(hints, 'hint')}` : '';
  return `  ${isReached(round) ? '✓' : '·'} ${goal.name.padEnd(widest)}  ${outcomeWords[outcome]}${time}${help}`;
}

/** A goal that the player has not seen says nothing about what the player knows. */
function needsLesson({ outcome, hints }: Round): boolean {
  return outcome === 'reached' ? hints > 0 : outcome !== 'not-begun' && outcome !== 'failed';
}

function isReached({ outcome }: Round): boolean {
  return outcome === 'reached';
}

/** `4 min 5 s`. */
function timeText(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

function page(...paragraphs: string[]): string {
  return `\n${setPage(paragraphs.join('\n\n')).trimEnd()}\n\n`;
}
