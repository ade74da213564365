// Runs one scenario from a goal's plays.sh with the real kubectl against a live cluster. A valid
// solution must reach the goal, and a shortcut must not.
import { it, type TestContext } from 'vitest';
import { checkOnRequest } from '../../../../bin/commands/cluster/goal/check-on-request.ts';
import { collectDebrief, formatDebrief } from '../../../../bin/commands/cluster/goal/debrief.ts';
import { type LiveGoal, openGoal } from '../../../../bin/commands/cluster/goal/open-goal.ts';
import { describeStatus } from '../../../../bin/commands/cluster/goal/stage-wording.ts';
import { readGoals } from '../../../../cluster/goals/engine/read-goals.ts';
import {
  readShellAttempts,
  type ShellAttempt,
  type ShellStep,
} from '../../../../cluster/goals/engine/testing/read-shell-attempts.ts';
import { canProceed, type Goal, type GoalStatus, isBusy } from '../../../../cluster/index.ts';
import { coursePath } from '../../../../exercises/course-path.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { nightlyUnless } from '../../../support/nightly.ts';
import { expectHintsToHold } from './check-hints.ts';
import { addClientsToPath, clients, PlayWorkspace, parts } from './play-workspace.ts';

/** A scenario that's being played. Concurrent tests must poll with their own `expect`. */
interface Play extends Pick<TestContext, 'expect'> {
  readonly workspace: PlayWorkspace;
  readonly goal: Goal;
  readonly live: LiveGoal;
}

/**
 * After the check has rejected a shortcut, the goal must stay unreached for this many more polls.
 */
const extraPolls = 8;
const stepTimeoutMs = 300_000;
const pollOptions = { timeout: 90_000, interval: 500 };

export function getTimeoutMs({ steps }: ShellAttempt): number {
  return (1 + steps.length) * stepTimeoutMs;
}

/**
 * Defines a test that solves each goal on the files that `writeFiles` puts in the workspace, and
 * then passes the root of the goal's cluster to `inspect`.
 */
export function playOnFiles(
  names: readonly string[],
  writeFiles: (workspace: string, parts: readonly string[]) => void,
  inspect: (root: string) => Promise<void>,
): void {
  addClientsToPath();
  for (const name of names) {
    const goal = readGoals(courseRoot).find((each) => each.name === name)!;
    const scenario = readShellAttempts(name).find(({ reaches }) => reaches)!;
    const options = { ...nightlyUnless(name === names[0]), timeout: getTimeoutMs(scenario) };
    it.runIf(clients)(`reaches ${name}`, options, async (context) => {
      const workspace = await PlayWorkspace.create((dir) => writeFiles(dir, parts));
      context.onTestFinished(() => workspace.remove());
      await workspace.prepare(goal);
      await playScenario(context, workspace, goal, scenario);
      await inspect(await workspace.getClusterRoot(goal));
    });
  }
}

/** Outages and the later milestones' goals run on the learner's files, and the others don't. */
export function usesAccepted({ name, laterStages }: Goal): boolean {
  return laterStages !== undefined || coursePath.later.some(({ goal }) => goal === name);
}

/** Expects a reached goal's debrief to show that the learner's files did the work. */
async function expectCredit({ expect, workspace, goal, live }: Play): Promise<void> {
  if (!usesAccepted(goal)) return;
  const debrief = formatDebrief(goal, live.rules, await collectDebrief(live.host), workspace.dir);
  if (goal.kind === 'outage') expect(debrief).toContain(`ran on ${parts.length} files`);
  if (goal.laterStages && goal.checkpoint) {
    const credited = [...debrief!.matchAll(/^## What your `(.*)\.ts` decided/gm)];
    expect(credited.map(([, id]) => id).sort(), debrief).toEqual(goal.exercises.toSorted());
  }
  if (process.env.COURSE_SHOW_PLAYS) console.info(debrief);
  if (live.rules.decisions) expect(debrief).toMatch(/## What your .* decided\n\n```text/);
}

/** Runs a step's commands, then expects the current stage to be completed or refused. */
async function playStep({ expect, workspace, goal, live }: Play, step: ShellStep): Promise<void> {
  const { script, expectedMessage } = step;
  let status: GoalStatus = live.read()!;
  const stage = status.index;
  const show = (text: string | undefined) => {
    if (process.env.COURSE_SHOW_PLAYS) console.info(new Date().toISOString(), text);
  };
  await workspace.runScript(goal, script);
  let message: string | undefined;
  let hasPassed = false;
  const getUndecidedMessage = async () => {
    const before = message;
    status = await live.check();
    message = describeStatus(status);
    if (message !== before) show(message);
    hasPassed = message === undefined || isBusy(status) || status.index > stage;
    // An earlier trial's failure stays in the message.
    const latest = message?.replace(/^The last test failed.*?\nBefore the next test/s, '');
    const isRefused = expectedMessage !== undefined && latest?.includes(expectedMessage);
    return hasPassed || canProceed(status) || isRefused ? '' : message;
  };
  await expect.poll(getUndecidedMessage, pollOptions).toBe('');
  if (isBusy(status) || (canProceed(status) && !hasPassed)) {
    status = await checkOnRequest(live, (progress) => show(describeStatus(progress)));
    message = describeStatus(status);
    show(message);
  }
  const outcome = message === undefined || status.index > stage ? 'passed' : message;
  expect(outcome).toEqual(expectedMessage ? expect.stringContaining(expectedMessage) : 'passed');
}

async function playStages(play: Play, scenario: ShellAttempt): Promise<void> {
  const { expect, live } = play;
  const { reaches, expectedMessage, script, steps } = scenario;
  for (const step of steps) await playStep(play, step);
  if (script) await playStep(play, { script, expectedMessage });
  if (!reaches) return;
  expect(await live.check()).toMatchObject({ state: 'over' });
  await expectCredit(play);
}

/** An outage's scenario is one script for both stages, unless the first already refuses it. */
async function playOutage(play: Play, scenario: ShellAttempt): Promise<void> {
  const { expect, workspace, goal, live } = play;
  const { reaches, expectedMessage, script } = scenario;
  await workspace.runScript(goal, script);
  const isDecided = (status: GoalStatus) =>
    canProceed(status) || (!reaches && describeStatus(status)!.includes(expectedMessage ?? ''));
  await expect.poll(() => live.check(), pollOptions).toSatisfy(isDecided);
  await playStages(play, { ...scenario, script: 'true' });
}

/** Sets up the goal in a prepared workspace, plays the scenario, and expects its outcome. */
export async function playScenario(
  { expect, onTestFinished }: TestContext,
  workspace: PlayWorkspace,
  goal: Goal,
  scenario: ShellAttempt,
): Promise<unknown> {
  const { reaches, expectedMessage = '', script } = scenario;
  const live = await openGoal(goal, { workspace: workspace.dir });
  const play = { expect, workspace, goal, live };
  onTestFinished(() => live.interrupt());
  // Grading every accepted solution first would take minutes.
  const { throwaway, cluster } = live.host;
  if (throwaway && usesAccepted(goal))
    live.host.boot = () => throwaway.boot(parts).then(() => parts);
  await live.send('start', { files: { usesWorkspace: usesAccepted(goal) } });
  const checkGoal = async () => describeStatus(await live.check()) ?? 'reached';
  expect(await live.check()).toMatchObject({ index: 0, state: 'open' });
  if (scenario.title === readShellAttempts(goal.name)[0]!.title)
    await expectHintsToHold(expect, goal, await workspace.getEnvironment(goal));
  if (goal.kind === 'outage') return playOutage(play, scenario);
  if (goal.laterStages) return playStages(play, scenario);
  await workspace.runScript(goal, script);
  if (reaches) {
    await expect.poll(checkGoal, pollOptions).toBe('reached');
    return expectCredit(play);
  }
  let message = '';
  const getUnexpectedMessage = async () => {
    message = await checkGoal();
    return message === 'reached' || message.includes(expectedMessage) ? '' : message;
  };
  await expect.poll(getUnexpectedMessage, pollOptions).toBe('');
  const isReached = async () => {
    if (message !== 'reached') message = await checkGoal();
    return message === 'reached';
  };
  // A scenario with no expected message yet can't tell when the check has caught it, so it
  // polls for longer.
  expect(await cluster.waitFor(isReached, expectedMessage ? extraPolls : 5 * extraPolls)).toBe(
    false,
  );
  if (!expectedMessage) console.info(`# says: ${message}`);
}
