import { expect, it } from 'vitest';
import { isAbandoned } from '../../../../cluster/daemon/is-abandoned.ts';
import { findCluster } from '../../../../cluster/daemon/running-cluster.ts';
import { getThrowawayRoot } from '../../../../cluster/daemon/throwaway-info.ts';
import { TestHome } from './test-home.ts';
import { testInterrupt } from './test-interrupt.ts';

testInterrupt('Ctrl+C');
testInterrupt('Ctrl+D');

it('keeps the cluster of a goal that is meant to outlive its command', async () => {
  const home = new TestHome();
  home.course('cluster goal town-hall --no-wait');
  const root = getThrowawayRoot(home.workspace);
  expect(isAbandoned(root)).toBe(false);
  expect(await findCluster(root)).toMatchObject({ goal: 'town-hall' });
});
