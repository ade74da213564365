import { type GoalStatus, isBetweenStages } from '../../../../cluster/index.ts';
import { t } from '../../../../text/messages.ts';
import { type ExitCode, exitCode } from '../../../exit-code.ts';
import { printColored as print } from '../../../terminal.ts';
import { chooseEntry, detachGoal, type EntryFlags } from './goal-commands.ts';
import { confirmLosses } from './goals-in-progress.ts';
import type { LiveGoal } from './open-goal.ts';
import { createStatusPrinter, setUpStage, testStage } from './play-goal.ts';

/**
 * Tests a project in every stage that's left, until one fails. Without an attempt in progress, as
 * after the goal was reached, it begins a new one.
 */
export async function checkProject(live: LiveGoal, flags: EntryFlags): Promise<ExitCode> {
  const entry = await chooseEntry(live, flags);
  if (!(await confirmLosses(entry.losses))) return exitCode.usage;
  if (entry.command === 'start') print(`${t('Setting up the goal. This can take a minute …')}\n`);
  if (entry.command === 'start' || !(await live.host.isRunning())) {
    await setUpStage(live, entry);
    await detachGoal(live);
  }
  const printer = createStatusPrinter(live);
  for (;;) {
    const index = live.read()?.index ?? 0;
    const status = await testStage(live, printer.printStatus);
    if (status.state === 'over') return exitCode.success;
    if (!isBetweenStages(status)) printer.printStage(status, status.index === index);
    if (status.state === 'open' && status.index > index) continue;
    printer.printStatus(status);
    return hasVerdict(status) ? exitCode.notPassed : exitCode.usage;
  }
}

/** Returns whether it's the project's fault that the check stopped here. */
function hasVerdict(status: GoalStatus): boolean {
  if (status.state !== 'open') return false;
  return status.missing !== undefined || (status.failure !== undefined && !status.isInconclusive);
}
