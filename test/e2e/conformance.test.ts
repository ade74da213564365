import { afterAll, beforeAll, expect, it } from 'vitest';
import { conformanceAreas } from '../../cluster/conformance/areas.ts';
import {
  getHostCapabilities,
  selectRunnableChecks,
} from '../../cluster/conformance/host-requirements.ts';
import { runConformanceChecks } from '../../cluster/conformance/run-checks.ts';
import { findIsolation } from '../../cluster/runtime/isolation/find-isolation.ts';
import { LiveWorkspace } from '../support/live-workspace.ts';
import { nightly } from '../support/nightly.ts';
import { reportSkipped } from '../support/report-skipped.ts';

let workspace: LiveWorkspace;
beforeAll(async () => {
  workspace = new LiveWorkspace();
  await workspace.up();
});
afterAll(() => workspace.remove());

/**
 * An area lists related checks together, such as one for each kind of volume and file mode. Taking
 * every fourth one therefore samples its topics evenly.
 */
const isInSample = (index: number) => index % 4 === 0;

it('passes a sample of the conformance tests with the reference solutions', async () => {
  expect(await runChecks(isInSample)).toEqual([]);
}, 900_000);

it('passes the other conformance tests', { ...nightly, timeout: 1_800_000 }, async () => {
  expect(await runChecks((index) => !isInSample(index))).toEqual([]);
});

/** Runs the checks at the selected positions in each area, and returns the failures. */
async function runChecks(isSelected: (index: number) => boolean): Promise<object[]> {
  const { certificates, cluster } = workspace;
  const { apiserver: port, request } = cluster;
  const compact = (revision: number) => request({ etcd: { call: 'compact', revision } });
  const areas = conformanceAreas.map((area) =>
    selectRunnableChecks(area, getHostCapabilities(findIsolation().isAvailable)),
  );
  const unsupported = areas.flatMap(({ leftOut }) => leftOut.filter(({ notHere }) => notHere));
  for (const reason of new Set(unsupported.map((each) => each.why))) reportSkipped(reason);
  const checks = areas.flatMap((area) => area.checks.filter((_, index) => isSelected(index)));
  const failed: object[] = [];
  await runConformanceChecks({ port, certificates, compact }, checks, ({ check, mismatch }) => {
    if (mismatch) failed.push({ test: check.name, ...mismatch });
  });
  return failed;
}
