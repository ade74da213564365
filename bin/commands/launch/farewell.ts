import { constants } from 'node:os';
import { findCluster } from '../../../cluster/index.ts';
import type { ResultRecord } from '../../../grader/index.ts';
import type { Outline, Progress } from '../../../learner/index.ts';
import {
  assignmentLines,
  isReadyToHandIn,
  lastVerdict as keptVerdict,
  nextFromPlace,
  scoreRecord,
  scoreText,
  titleOf,
  wayText,
} from '../../../learner/index.ts';
import { line, printLines, wrapLine } from '../../../text/index.ts';
import { findDueEnding } from '../../built/built.ts';
import { builtWords } from '../../built/wording.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { exitWithSighup } from '../../exit-with-sighup.ts';
import { getTerminalInfo, printText } from '../../terminal.ts';
import type { ExitSummary } from '../../tui/launch.tsx';
import type { LearnerDesk } from './learner-desk.ts';

/** What stands on the normal screen once the UI is left: how far the learner is, and after a crash where the log is. */
export function farewell(
  { reason, lastVerdict, logPath }: ExitSummary,
  desk: LearnerDesk,
): ExitCode {
  if (desk.session) {
    const { outline } = desk.course;
    const progress = desk.session.progress.read();
    const { workspace } = desk.session;
    const next = isReadyToHandIn(outline, progress) ? null : nextTitle(outline, progress);
    const way = outline.assignment?.leads
      ? assignmentLines(outline, progress, (id) => keptVerdict(workspace, id))
      : [wayText(outline, progress)];
    const text = [...way, farewellText(lastVerdict, next, outline)].join('\n');
    printText(wrapFarewell(text, getTerminalInfo().columns));
  }
  if (desk.session?.news.notice) printText(`${desk.session.news.notice}\n`, process.stderr);
  if (reason === 'quit') return exitCode.success;
  if ('signal' in reason) {
    if (reason.signal === constants.signals.SIGHUP) exitWithSighup();
    process.exit(128 + reason.signal);
  }
  printText(
    `The UI crashed: ${reason.crash.message}\nYour work is safe. Please report this bug and include the last lines of\n  ${logPath}\n`,
    process.stderr,
  );
  return exitCode.internalError;
}

/** A scene starts the cluster without being asked, and it outlives the UI. Empty if it does not run, or if that cannot be found out. */
export async function clusterFarewell(workspace: string): Promise<string> {
  const cluster = await findCluster(workspace).catch(() => undefined);
  return cluster
    ? 'Your cluster is still running in the background.\nTo stop it: npx course cluster down\n'
    : '';
}

/** Breaks between words. The command moves to a row of its own before it would be broken. */
export function wrapFarewell(text: string, columns: number): string {
  const wrap = (whole: string) => printLines(wrapLine(line(whole), columns), {});
  const wrapped = wrap(text);
  return wrapped.includes(comeBack) ? wrapped : wrap(text.replace(` ${comeBack}`, `\n${comeBack}`));
}

const comeBack = 'To continue: npx course launch';

/** One line: the last verdict, what is next, how to come back. */
export function farewellText(
  verdict: ResultRecord | null,
  next: string | null,
  outline: Outline,
): string {
  const reached = verdict && scoreText(scoreRecord(outline, verdict));
  const stands = verdict?.status === 'passed' ? '✓ passed, ' : '';
  return [
    ...(verdict ? [`${verdict.exercise}: ${stands}${reached}${stands ? '' : ' so far'}.`] : []),
    ...(next && verdict?.status !== 'failed' ? [`Next: ${next}.`] : []),
    comeBack,
  ].join(' ');
}

/** What the next start goes on with: the end of a way, or a lesson or an exercise. */
export function nextTitle(outline: Outline, progress: Progress): string | null {
  const end = findDueEnding(outline, progress);
  if (end) return builtWords.endingTitles[end];
  const next = nextFromPlace(outline, progress);
  return next ? titleOf(next) : null;
}
