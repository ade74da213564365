import { expect, it, vi } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { updateNodeInfo } from './node-description.ts';

it('writes the machine details only once', async () => {
  const { you } = new TestCluster(await loadReferences());
  you.create('nodes', { metadata: { name: 'one' } });
  const updateStatus = vi.spyOn(you, 'updateStatus');
  const machine = {
    operatingSystem: 'linux',
    architecture: 'amd64',
    kernelVersion: '6.1',
    osImage: 'Debian',
  };
  updateNodeInfo(you, 'one', machine, []);
  updateNodeInfo(you, 'one', machine, []);
  expect(updateStatus).toHaveBeenCalledOnce();
});
