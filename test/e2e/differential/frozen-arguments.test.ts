import { afterAll, beforeAll, describe, expect, inject, it, onTestFinished } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { readReferenceSource } from '../../../grader/engine/testing/exercises.ts';
import { courseRoot, type ResultRecord } from '../../../grader/index.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';
import { nightly } from '../../support/nightly.ts';
import { findBrowserBinary } from '../site/browsers/browser.ts';
import { chromium } from '../site/browsers/chromium.ts';
import { openProbe } from '../site/probe.ts';
import { createWorkspace, gradeInTerminal } from './commands.ts';
import { freezeArguments } from './freeze-arguments.ts';
import { Source } from './source.ts';
import { listCalledFiles, runDeployment } from './workload.ts';

const catalog = readCatalog(courseRoot).filter(({ id }) => id !== 'start/warm-up');
const sampleIds = [
  'apiserver/admission',
  'controllers/informer-workqueue',
  'etcd/watch',
  'scheduler/scheduling-cycle',
];
const browserBinary = findBrowserBinary(chromium);
const runs = [
  { title: 'the sample', exercises: catalog.filter(({ id }) => sampleIds.includes(id)), tier: {} },
  { title: 'all exercises', exercises: catalog, tier: nightly },
];

for (const { title, exercises, tier } of runs)
  describe(`solutions to ${title} that deep-freeze their arguments`, tier, () => {
    const ids = exercises.map(({ id }) => id);
    const files: Record<string, string> = {};
    let workspace: LiveWorkspace;

    beforeAll(async () => {
      workspace = new LiveWorkspace();
      for (const exercise of exercises)
        files[exercise.file] = freezeArguments(new Source(readReferenceSource(exercise)));
      await createWorkspace(workspace.root, files);
    });
    afterAll(() => workspace.remove());

    it('pass in the terminal', async () => {
      const records = await gradeInTerminal(workspace.root, ids);
      for (const id of ids) expect.soft(findFailure(records.get(id)!), id).toBeUndefined();
    });

    it('run a Deployment', async () => {
      await workspace.up(ids);
      await runDeployment(workspace);
      expect(await listCalledFiles(workspace)).toEqual(expect.arrayContaining(sampleIds));
    });

    it.runIf(browserBinary && exercises !== catalog)('pass in the browser', async () => {
      const browser = await openProbe(inject('site'), chromium, browserBinary!);
      onTestFinished(() => browser.close());
      for (const id of ids)
        expect(
          findFailure((await browser.call('grade', id, files)) as ResultRecord),
          id,
        ).toBeUndefined();
    });
  });

function findFailure({ problem, tests }: ResultRecord): object | undefined {
  return problem ?? tests.find(({ status }) => status !== 'passed');
}
