import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { renewCertificates } from '../servers/certificates/certificates.ts';
import { ClusterFolder, type ClusterSettings } from './cluster-folder.ts';
import { deleteCluster } from './delete-cluster.ts';
import { updateKubeconfig } from './update-kubeconfig.ts';

let [root, folder, settings] = [] as unknown as [string, ClusterFolder, ClusterSettings];
beforeEach(async () => {
  root = createTempDir('kubeconfig-');
  folder = new ClusterFolder(root);
  settings = { ...folder.createSettings(1, 'secret'), name: 'home' };
  await start(settings, 6443);
});

async function start(next: ClusterSettings, port: number) {
  folder.saveSettings({ ...next, ports: { apiserver: port } });
  await updateKubeconfig(folder, next, port);
  return read();
}

const read = () => parse(readFileSync(folder.kubeconfig, 'utf8'), { version: '1.1' });

it("preserves the user's namespace, users and contexts, and updates the rest", async () => {
  const config = read();
  config.contexts[0].context.namespace = 'no';
  config.contexts.push({ name: 'bob', context: { cluster: 'home', user: 'bob' } });
  config.users[1].user = { 'client-key': 'ada.key' };
  config.users.push({ name: 'bob', user: { token: 'of bob' } });
  config.clusters.push({ name: 'far', cluster: { server: 'https://far.example' } });
  config['current-context'] = 'bob';
  writeFileSync(folder.kubeconfig, stringify(config));
  const certificates = renewCertificates(settings.certificates, Date.now(), 0);

  const after = await start({ ...settings, certificates }, 7443);

  expect(after['current-context']).toBe('bob');
  expect(after.contexts).toEqual(config.contexts);
  expect(after.users.slice(1)).toEqual(config.users.slice(1));
  expect(after.clusters[1]).toEqual(config.clusters[1]);
  expect(after.clusters[0].cluster.server).toBe('https://127.0.0.1:7443');
  expect(atob(after.users[0].user['client-certificate-data'])).toBe(certificates.admin.certificate);
});

it('restores entries that the user deleted', async () => {
  const original = read();
  writeFileSync(folder.kubeconfig, 'contexts: null\nusers: []\ncurrent-context: gone\n');
  expect(await start(settings, 6443)).toEqual(original);
});

it.each(['', 'words', '- 1', 'users: 3', 'a: [b'])(
  'backs up and replaces the invalid kubeconfig %j',
  async (text) => {
    const original = read();
    writeFileSync(folder.kubeconfig, text);
    expect(await start(settings, 6443)).toEqual(original);
    expect(readFileSync(`${folder.kubeconfig}.damaged`, 'utf8')).toBe(text);
  },
);

it('drops the original cluster from the kubeconfig of a copied workspace', async () => {
  const { clusters, 'current-context': current } = await start({ ...settings, name: 'copy' }, 7443);
  expect([current, clusters.length]).toEqual(['copy', 1]);
});

it('gives a copied workspace a placeholder kubeconfig until its cluster starts', () => {
  folder.saveSettings({ ...settings, name: 'copy' });
  expect(read().clusters[0].cluster.server).toMatch(/^127.0.0.1:0\/ .* not started/);
});

it('leaves only placeholder kubeconfigs that say the cluster was deleted', async () => {
  writeFileSync(folder.realKubeconfig, 'keys');
  await deleteCluster(root);
  expect(readdirSync(folder.path).sort()).toEqual(['kubeconfig', 'real.kubeconfig']);
  for (const file of [folder.kubeconfig, folder.realKubeconfig])
    expect(parse(readFileSync(file, 'utf8'))).toEqual({
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'no-cluster',
      contexts: [{ name: 'no-cluster', context: { cluster: 'no-cluster' } }],
      clusters: [
        {
          name: 'no-cluster',
          cluster: { server: expect.stringMatching(/^127.0.0.1:0\/ .* deleted/) },
        },
      ],
    });
});

it('discards the placeholder kubeconfig when a new cluster starts', async () => {
  const original = read();
  await deleteCluster(root);
  expect(await start(settings, 6443)).toEqual(original);
  expect(readdirSync(folder.path).sort()).toEqual(['kubeconfig', 'settings.json']);
});
