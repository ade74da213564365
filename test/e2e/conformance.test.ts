import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { apiResources, type Stored } from 'course/kit';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { conformanceAreas } from '../../cluster/conformance/areas.ts';
import type { ConformanceArea } from '../../cluster/conformance/conformance-check.ts';
import {
  getHostCapabilities,
  selectRunnableChecks,
} from '../../cluster/conformance/host-requirements.ts';
import { runConformanceChecks } from '../../cluster/conformance/run-checks.ts';
import { resourceUrl } from '../../cluster/kubernetes/objects/resource-url.ts';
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

/** About a quarter of the checks, from every topic of every area. */
const sample = readFileSync(join(import.meta.dirname, 'conformance-sample.txt'), 'utf8')
  .trim()
  .split('\n');

it('has a sample of existing checks from every area', () => {
  const sampled = conformanceAreas.map(({ checks }) =>
    checks.map(({ name }) => name).filter((name) => sample.includes(name)),
  );
  expect(sampled).not.toContainEqual([]);
  expect(sampled.flat().sort()).toEqual(sample.toSorted());
});

it('passes a sample of the conformance tests with the reference solutions', async () => {
  expect(await runChecks(conformanceAreas, (name) => sample.includes(name))).toEqual([]);
}, 900_000);

it.for(conformanceAreas)(
  'passes every conformance test of $name',
  { ...nightly, timeout: 900_000 },
  async (area) => {
    expect(await runChecks([area], () => true)).toEqual([]);
  },
);

/**
 * Runs the selected checks of these areas. Returns the failures, and the components for which
 * `cluster status` would then show an error.
 */
async function runChecks(
  selectedAreas: readonly ConformanceArea[],
  isSelected: (name: string) => boolean,
): Promise<object[]> {
  const { certificates, cluster } = workspace;
  const { apiserver: port, request, trustNamespaces } = cluster;
  const compact = (revision: number) => request({ etcd: { call: 'compact', revision } });
  const areas = selectedAreas.map((area) =>
    selectRunnableChecks(area, getHostCapabilities(findIsolation().isAvailable)),
  );
  const unsupported = areas.flatMap(({ leftOut }) => leftOut.filter(({ notHere }) => notHere));
  for (const reason of new Set(unsupported.map((each) => each.why))) reportSkipped(reason);
  const checks = areas.flatMap((area) => area.checks.filter(({ name }) => isSelected(name)));
  const failed: object[] = [];
  await runConformanceChecks(
    { port, certificates, compact, trustNamespaces },
    checks,
    ({ check, mismatch }) => {
      if (mismatch) failed.push({ test: check.name, ...mismatch });
    },
  );
  const { components } = await cluster.view();
  return [...failed, ...components.filter(({ fault }) => fault)];
}

it('leaves nothing behind when each check is cancelled at its first wait', {
  ...nightly,
  timeout: 900_000,
}, async () => {
  const areas: ConformanceArea[] = conformanceAreas.map((area) => ({
    ...area,
    checks: area.checks.map((check) => ({
      ...check,
      run: (client) => check.run(Object.assign(client, { signal: AbortSignal.abort() })),
    })),
  }));
  const pollOptions = { timeout: 120_000, interval: 1000 };
  await expect.poll(listClusterScoped, pollOptions).not.toContain('check-');
  const before = await listClusterScoped();
  expect(await runChecks(areas, () => true)).not.toEqual([]);
  await expect.poll(listClusterScoped, pollOptions).toBe(before);
});

/** Lists the names and labels of the objects that deleting a namespace doesn't remove. */
async function listClusterScoped(): Promise<string> {
  const resources = Object.values(apiResources).filter(({ namespaced }) => !namespaced);
  const lists = await Promise.all(
    resources.map((each) => workspace.api.get(resourceUrl(each, ''))),
  );
  return lists
    .flatMap(({ kind, items }) =>
      items.map(({ metadata }: Stored) => JSON.stringify([kind, metadata.name, metadata.labels])),
    )
    .join('\n');
}
