import { findCluster } from '../../../cluster/index.ts';
import { issuesUrl, type ResultRecord } from '../../../grader/index.ts';
import type { Outline, Progress } from '../../../learner/index.ts';
import {
  describeEarlierWork,
  describeOpenStep,
  findEarlierWork,
  formatAssignmentLines,
  formatEarnedPoints,
  formatPathProgress,
  formatPosition,
  isDone,
  isItem,
  isMilestoneReached,
  isReadyToHandIn,
  isSameItem,
  isWorkspace,
  nextStep,
  readVerdict,
  scoreRecord,
} from '../../../learner/index.ts';
import { findInterrupted, findItem, type LearnerContext } from '../../../presenter/index.ts';
import { line, renderLines, wrapLine } from '../../../text/index.ts';
import { joinSentences, t } from '../../../text/messages.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { getLaunchCommand } from '../../npx-warning.ts';
import { getTerminalInfo, printText } from '../../terminal.ts';
import type { ExitSummary } from '../../tui/launch.tsx';
import { describeCheckpointObstacle } from '../cluster/installed-programs.ts';

/**
 * Prints the learner's progress to the normal screen after the UI exits, and the log's path after a
 * crash. Returns the exit code.
 */
export function printExitSummary(
  { reason, lastVerdict, logPath }: ExitSummary,
  context: LearnerContext,
): ExitCode {
  if (context.session && isWorkspace(context.path)) {
    const { outline } = context.course;
    const progress = context.session.progress.read();
    const { workspace } = context.session;
    const next = getNextTitle(outline, progress, lastVerdict);
    const progressLines = outline.assignment?.isActive
      ? formatAssignmentLines(outline, progress, (each) => readVerdict(workspace, each))
      : [formatPathProgress(outline, progress)];
    const command = getLaunchCommand(process.cwd(), process.argv[1]!, context.path);
    const text = [...progressLines, formatExitMessage(lastVerdict, next, outline, command)].join(
      '\n',
    );
    const isNewToPath = !outline.milestones.some((each) => isMilestoneReached(each, progress));
    const obstacle = (isNewToPath || progress.place.inCheckpoint) && describeCheckpointObstacle();
    if (obstacle) printText(`${obstacle}\n\n`);
    printText(wrapExitMessage(text, getTerminalInfo().columns, command));
  }
  // The first screen's commands disappear with it, just when the learner needs them.
  if (!context.session) {
    for (const note of describeEarlierWork(findEarlierWork(process.cwd()), process.cwd()))
      printText(`${note}\n`);
  }
  if (context.session?.notices.notice)
    printText(`${context.session.notices.notice}\n`, process.stderr);
  if (reason === 'quit') return exitCode.success;
  // An editor or a shell may still be running, and would keep this process alive.
  if ('exitCode' in reason) process.exit(reason.exitCode);
  printText(
    t(
      'The UI crashed: {reason}\nYour work is safe. Please report this bug and include the last lines of\n  {logPath}\n',
      { reason: reason.crash.message, logPath },
    ),
    process.stderr,
  );
  if (issuesUrl) printText(t('Report it at {url}\n', { url: issuesUrl }), process.stderr);
  return exitCode.internalError;
}

/**
 * Returns a reminder if the cluster is still running. Opening a lesson's interactive scene starts
 * the cluster without asking, and it outlives the UI. Returns an empty string if it isn't running
 * or its state is unknown.
 */
export async function getClusterReminder(workspace: string): Promise<string> {
  const cluster = await findCluster(workspace).catch(() => undefined);
  return cluster
    ? t('Your cluster is still running in the background.\nTo stop it: npx course cluster down\n')
    : '';
}

/** Wraps at word boundaries. Moves the resume command to its own line rather than breaking it. */
export function wrapExitMessage(text: string, columns: number, command?: string): string {
  const wrap = (message: string) => renderLines(wrapLine(line(message), columns), {});
  const wrapped = wrap(text);
  const hint = formatResumeHint(command);
  return wrapped.includes(hint)
    ? wrapped
    : wrap(`${text.replace(hint, '').trimEnd()}\n${hint}`.trimStart());
}

function formatResumeHint(command = 'npx course launch'): string {
  return t('To continue: {command}', { command });
}

/** Formats one line with the last verdict, what's next and how to resume. */
export function formatExitMessage(
  verdict: ResultRecord | null,
  next: string | null,
  outline: Outline,
  command?: string,
): string {
  return joinSentences([
    verdict ? describeVerdict(verdict, outline) : '',
    next ? t('Next: {title}.', { title: next }) : '',
    formatResumeHint(command),
  ]);
}

function describeVerdict(verdict: ResultRecord, outline: Outline): string {
  const values = {
    exercise: verdict.exercise,
    score: formatEarnedPoints(scoreRecord(outline, verdict)),
  };
  return verdict.status === 'passed'
    ? t('{exercise}: ✓ passed, {score}.', values)
    : t('{exercise}: {score} so far.', values);
}

/**
 * Names where an exercise that's partly done continues. Otherwise, returns the title of the next
 * step, unless the learner is in the middle of something or can submit.
 */
export function getNextTitle(
  outline: Outline,
  progress: Progress,
  verdict: ResultRecord | null = null,
): string | null {
  const { screen, id } = progress.place;
  const open = screen !== 'home' && id !== null && findItem(outline, { kind: screen, id });
  // The message has just named the exercise of a failing verdict.
  if (verdict?.status === 'failed') {
    const graded = findItem(outline, { kind: 'exercise', id: verdict.exercise });
    return (graded && describeOpenStep(graded, progress)) ?? null;
  }
  if (open && describeOpenStep(open, progress)) return formatPosition(open, progress);
  const next = nextStep(outline, progress);
  if (!next || !isSameItem(next, findInterrupted(outline, progress) ?? next)) return null;
  const isBusy = (open && !isDone(open, progress)) || isReadyToHandIn(outline, progress);
  return isBusy && isItem(next) ? null : formatPosition(next, progress);
}
