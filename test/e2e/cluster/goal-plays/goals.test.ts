// Plays the scenarios in every goal's plays.sh. A scenario spends most of its time waiting for Pods,
// so several clusters play at once. Each cluster always gets the same scenarios in the same order.
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, it, type TestOptions } from 'vitest';
import { findMissingPrerequisites } from '../../../../bin/commands/cluster/goal/prerequisites.ts';
import { readGoals } from '../../../../cluster/goals/engine/read-goals.ts';
import {
  readShellAttempts,
  type ShellAttempt,
} from '../../../../cluster/goals/engine/testing/read-shell-attempts.ts';
import type { Goal } from '../../../../cluster/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { defineSample, nightly } from '../../../support/nightly.ts';
import { reportSkipped } from '../../../support/report-skipped.ts';
import { getTimeoutMs, playScenario, usesAccepted } from './play-scenario.ts';
import { addClientsToPath, clients, PlayWorkspace, parts } from './play-workspace.ts';

interface GoalScenario {
  readonly goal: Goal;
  readonly scenario: ShellAttempt;
  readonly isInSample: boolean;
}

/** With the sample's cluster, this must fit in `maxConcurrency` in vitest.config.ts. */
const nightlyClusterCount = 6;
/** An index into each exercise's accepted solutions. It wraps around, and -1 is the last one. */
const acceptedSet = Number(process.env.COURSE_ACCEPTED_SET ?? -1);
const goals = readGoals(courseRoot);
/**
 * Every run solves these goals, and tries one shortcut on each. An outage takes a
 * minute here, so every run plays those on a simulated cluster instead.
 */
const tierOf = defineSample(
  goals.map(({ name }) => name),
  ['archive', 'clinic', 'aquarium', 'bank', 'pharmacy', 'cloakroom'],
);
const scenarios = goals.flatMap(listScenarios);
const sample = scenarios.filter(({ isInSample }) => isInSample);
const others = scenarios.filter(({ isInSample }) => !isInSample);

addClientsToPath();
describeCluster("on the sample's cluster", {}, sample);
for (let cluster = 0; cluster < nightlyClusterCount; cluster++) {
  const share = others.filter((_, index) => index % nightlyClusterCount === cluster);
  describeCluster(`on cluster ${cluster + 1}`, nightly, share);
}

function listScenarios(goal: Goal): GoalScenario[] {
  return readShellAttempts(goal.name).map((scenario, _, all) => {
    const isFirst = all.find(({ reaches }) => reaches === scenario.reaches) === scenario;
    return { goal, scenario, isInSample: isFirst && tierOf(goal.name) !== nightly };
  });
}

function describeCluster(name: string, tier: TestOptions, share: readonly GoalScenario[]): void {
  const { references = [], accepted = [] } = Object.groupBy(share, ({ goal }) =>
    usesAccepted(goal) ? 'accepted' : 'references',
  );
  describe.runIf(clients)(name, { ...tier, concurrent: true }, () => {
    describeWorkspace('with the reference solutions', references);
    describeWorkspace('with accepted solutions', accepted, copyAcceptedSolutions);
  });
}

function describeWorkspace(
  name: string,
  share: readonly GoalScenario[],
  writeFiles?: (dir: string) => void,
): void {
  describe(name, { concurrent: false }, () => {
    let workspace: PlayWorkspace;
    beforeAll(async () => {
      workspace = await PlayWorkspace.create(writeFiles);
      return () => workspace.remove();
    });

    for (const { goal, scenario } of share) {
      const missing = findMissingPrerequisites([goal]);
      if (missing.length > 0) reportSkipped(`the goal ${goal.name}, which needs ${missing}`);
      const title = `${goal.name}: ${scenario.reaches ? 'reaches' : 'misses'}: ${scenario.title}`;
      it.runIf(missing.length === 0)(
        title,
        { timeout: getTimeoutMs(scenario) },
        async (context) => {
          await workspace.prepare(goal);
          await playScenario(context, workspace, goal, scenario);
        },
      );
    }
  });
}

function copyAcceptedSolutions(workspace: string): void {
  for (const { id, answerKey, file } of readCatalog(courseRoot)) {
    if (!parts.includes(id)) continue;
    const dir = join(answerKey, 'accepted');
    const names = readdirSync(dir).sort();
    cpSync(join(dir, names.at(acceptedSet % names.length)!), join(workspace, file));
  }
}
