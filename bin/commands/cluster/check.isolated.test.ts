import { expect, it, vi } from 'vitest';
import { saveScore } from '../../../cluster/index.ts';
import { check } from './check.ts';

vi.mock('../../../cluster/index.ts', () => ({
  checkCluster: async () => [{ name: 'sig-node', passed: 3, all: 3, failed: [], leftOut: [] }],
  findCluster: async () => undefined,
  listConformanceAreas: async () => ['sig-node'],
  saveScore: vi.fn(),
  startFreshCluster: async () => undefined,
}));
vi.mock('../../terminal.ts', () => ({ printText() {} }));
vi.mock('../own-parts.ts', () => ({
  clusterTarget: {},
  chooseOwnParts: async () => ({ own: [] }),
}));
vi.mock('./current-cluster.ts', () => ({ findWorkspaceRoot: () => '/workspace' }));

it.each([
  [{}, 1],
  [{ fresh: true }, 1],
  [{ only: ['node'] }, 0],
  [{ references: true }, 0],
  [{ with: ['addons/cluster-dns'] }, 0],
])("saves a score only for a full run with the learner's usual files: %j", async (flags, saves) => {
  await check(flags);
  expect(saveScore).toHaveBeenCalledTimes(saves);
});
