import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { builtInProvisioner } from '../../objects/provisioners.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const claimSpec = {
  accessModes: ['ReadWriteOnce'],
  storageClassName: 'scratch',
  resources: { requests: { storage: '1Gi' } },
};

function startCluster(volumeBindingMode = 'Immediate') {
  const cluster = new TestCluster(parts, testAccess);
  const { you } = cluster;
  cluster.advance(1);
  const provisioner = builtInProvisioner;
  you.create('storageclasses', { metadata: { name: 'scratch' }, provisioner, volumeBindingMode });
  const createPod = () => {
    const volumeClaimTemplate = { metadata: { labels: { use: 'cache' } }, spec: claimSpec };
    const volumes = [{ name: 'cache', ephemeral: { volumeClaimTemplate } }];
    const spec = { containers: [{ name: 'web', image: 'nginx' }], volumes };
    you.create('pods', { metadata: { name: 'web' }, spec });
    cluster.advance(8);
  };
  const findWarning = () =>
    you.list('events').items.find(({ reason }) => reason === 'FailedBinding')?.message;
  return { cluster, you, createPod, findWarning };
}

it.each([
  ['Immediate', 'Background'],
  ['WaitForFirstConsumer', 'Foreground'],
])('binds a claim (%s) and deletes it with its Pod (%s)', (mode, propagationPolicy) => {
  const { cluster, you, createPod } = startCluster(mode);
  createPod();
  expect(cluster.pods[0]!.status?.phase).toBe('Running');
  expect(you.get('persistentvolumeclaims', 'default', 'web-cache')).toMatchObject({
    metadata: { labels: { use: 'cache' }, ownerReferences: [{ kind: 'Pod', name: 'web' }] },
    status: { phase: 'Bound' },
  });
  you.delete('pods', 'default', 'web', { propagationPolicy });
  cluster.advance(45);
  for (const resource of ['pods', 'persistentvolumeclaims', 'persistentvolumes'] as const)
    expect(you.list(resource).items).toEqual([]);
});

it("doesn't use an unrelated claim with the same name, and waits until it's deleted", () => {
  const { cluster, you, createPod, findWarning } = startCluster();
  you.create('persistentvolumeclaims', { metadata: { name: 'web-cache' }, spec: claimSpec });
  createPod();
  expect(cluster.pods[0]!.spec?.nodeName).toBeUndefined();
  expect(findWarning()).toBe(
    'ephemeral volume cache: PVC default/web-cache was not created for pod default/web (pod is not owner)',
  );
  you.delete('persistentvolumeclaims', 'default', 'web-cache');
  cluster.advance(10);
  expect(cluster.pods[0]!.status?.phase).toBe('Running');
});

it('reports a claim that is rejected', () => {
  const { cluster, you, createPod, findWarning } = startCluster();
  const hard = { persistentvolumeclaims: '0' };
  you.create('resourcequotas', { metadata: { name: 'none' }, spec: { hard } });
  cluster.advance(3);
  createPod();
  expect(findWarning()).toMatch(/^ephemeral volume cache: create PVC web-cache: .*exceeded quota/);
});
