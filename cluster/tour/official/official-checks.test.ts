import { afterAll, beforeAll, expect, it } from 'vitest';
import { takeTodaysPart } from '../../../exercises/testing/todays-part.ts';
import { findWalls } from '../../pods/walls/find-walls.ts';
import { LivingWorkspace } from '../../stamina/living-workspace.ts';
import { fitArea, thisComputer } from './needs.ts';
import { officialAreas } from './official-areas.ts';
import { takeChecks } from './take-checks.ts';

let workspace: LivingWorkspace;
beforeAll(async () => {
  workspace = new LivingWorkspace();
  await workspace.up();
});
afterAll(() => workspace.remove());

it('a cluster of references does what the official tests ask for', async () => {
  const { certificates, cluster } = workspace;
  const { apiserver: port, ask } = cluster;
  const compact = (revision: number) => ask({ etcd: { call: 'compact', revision } });
  const areas = officialAreas.map((area) => fitArea(area, thisComputer(findWalls().found)));
  const lacks = areas.flatMap(({ leftOut }) => leftOut.filter(({ notHere }) => notHere));
  for (const why of new Set(lacks.map((each) => each.why))) console.warn(`SKIPPED: ${why}`);
  const checks = takeTodaysPart(
    areas.flatMap((area) => area.checks),
    20,
  );
  const failed: object[] = [];
  await takeChecks({ port, certificates, compact }, checks, ({ check, seen }) => {
    if (seen) failed.push({ test: check.test, ...seen });
  });
  expect(failed).toEqual([]);
}, 600_000);
