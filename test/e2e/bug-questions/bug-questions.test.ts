// Plays the scenario of each "Which bug is this?" question on the reference solutions, and once with
// each choice's mutant. Only the correct choice may make real kubectl print the question's output.
import { expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { loadModule } from '../../../cluster/diagnosis/testing/diagnose-sources.ts';
import type { ClusterParts } from '../../../cluster/kubernetes/parts.ts';
import { listBugQuestions } from '../../../content/index.ts';
import { isBuiltIn, readCatalog } from '../../../exercises/index.ts';
import { applyMutant, readKillableMutants } from '../../../grader/engine/testing/exercises.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { getCourseLessons } from '../../support/course-lessons.ts';
import { defineSample } from '../../support/nightly.ts';
import type { Scenario, Scenarios } from './scenario.ts';
import { ScenarioCluster } from './scenario-cluster.ts';
import { controllerScenarios } from './scenarios/controllers.ts';
import { kubeletScenarios } from './scenarios/kubelet.ts';
import { proxyScenarios } from './scenarios/proxy.ts';
import { schedulerScenarios } from './scenarios/scheduler.ts';
import { storageScenarios } from './scenarios/storage.ts';
import { Shell } from './shell.ts';

const scenarios: Scenarios = {
  ...controllerScenarios,
  ...kubeletScenarios,
  ...proxyScenarios,
  ...schedulerScenarios,
  ...storageScenarios,
};
const questions = getCourseLessons()
  .filter(isBuiltIn)
  .flatMap((lesson) => listBugQuestions(lesson).map((each) => ({ ...each, lesson: lesson.id })));
const catalog = readCatalog(courseRoot);
const references = await loadReferences();
const clients = await findClients(newest);
const tierOf = defineSample(Object.keys(scenarios), [
  'bug-after-relist',
  'bug-connection-counts',
  'bug-paged-list',
  'bug-restarts',
  'bug-watch-and-compaction',
]);

async function withMutant(id: string, name: string): Promise<ClusterParts> {
  const exercise = catalog.find((each) => each.id === id)!;
  const mutant = (await readKillableMutants(exercise)).find((each) => each.name === name);
  if (!mutant) throw new Error(`${id} has no mutant named ${name}`);
  return { ...references, [id]: await loadModule(exercise, applyMutant(exercise, mutant)) };
}

async function play(scenario: Scenario, parts: ClusterParts): Promise<string> {
  const cluster = new ScenarioCluster(parts, scenario);
  using shell = await Shell.open(cluster, clients!.kubectl);
  await cluster.wait(5);
  await scenario.play(cluster, shell);
  return shell.transcript.trimEnd();
}

it('has one scenario for each question', () => {
  expect(Object.keys(scenarios).sort()).toEqual(questions.map(({ id }) => id).sort());
});

for (const { id, lesson, bug, choices } of questions) {
  const { exercise, output } = bug!;
  it.runIf(clients)(`${id} (${lesson}, ${exercise}) has only one cause`, tierOf(id), async () => {
    const scenario = scenarios[id]!;
    expect(await play(scenario, references), 'without a bug').not.toBe(output);
    for (const { mutant, correct } of choices) {
      const printed = await play(scenario, await withMutant(exercise, mutant!));
      if (correct) expect(printed, mutant).toBe(output);
      else expect(printed, mutant).not.toBe(output);
    }
  });
}
