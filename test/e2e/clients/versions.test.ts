import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { type OpenCluster, openCluster } from '../../../cluster/daemon/open-cluster.ts';
import { formatKubeconfig } from '../../../cluster/servers/certificates/kubeconfig.ts';
import { ClientProgram } from '../../../cluster/servers/http/testing/client-program.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { findClients, newest, oldest } from '../../support/clients/find-clients.ts';

// What depends on the version of a client: how it waits, what it sends, and what it warns of.

const root = mkdtempSync(join(tmpdir(), 'course-clients-'));
let cluster: OpenCluster;
let kubeconfig: string;
beforeAll(async () => {
  const folder = new ClusterFolder(root);
  const settings = folder.makeSettings(1, 'token');
  cluster = await openCluster({ folder, settings, root, own: [], runFolder: join(root, 'run') });
  kubeconfig = formatKubeconfig({ ...settings, port: cluster.web.port });
});
afterAll(async () => {
  await cluster.close();
  rmSync(root, { recursive: true, force: true });
});

/** A busy computer can be slow. */
const timeout = 120_000;

describe.each([oldest, newest])('with the clients of %s', { timeout }, async (release) => {
  const found = await findClients(release);
  const clients = found ?? { kubectl: '', helm: '' };
  let kubectl: ClientProgram;
  let helm: ClientProgram;
  beforeAll(() => {
    kubectl = new ClientProgram(clients.kubectl, kubeconfig);
    helm = new ClientProgram(clients.helm, kubeconfig);
  });
  afterAll(() => {
    for (const { home } of [kubectl, helm]) rmSync(home, { recursive: true });
  });

  /** What a command prints. It must succeed, and warn of nothing. */
  async function type(client: ClientProgram, line: string, input?: string): Promise<string> {
    const { code, out, err } = await client.run(line.split(' '), input);
    expect({ line, code, err }).toEqual({ line, code: 0, err: '' });
    return out;
  }

  /** Helm waits only for what it has made. The garbage collector deletes the Pods after that. */
  const untilNoPods = () =>
    expect.poll(() => type(kubectl, 'get pods -o name'), { timeout }).toBe('');

  it.skipIf(!found)('kubectl waits until something is so, and no longer', async () => {
    const run = (line: string) => type(kubectl, line);
    await run('create deployment web --image=web --replicas=2');
    expect(await run('rollout status deployment/web')).toContain('successfully rolled out\n');
    await run('wait deployment/web --for=condition=Available');
    const phase = '{.status.phase}';
    const met = await run(`wait pods -l app=web --for=jsonpath=${phase}=Running`);
    expect(met.match(/condition met/g)).toHaveLength(2);
    await run('delete deployment web --dry-run=server');
    expect(await run('delete deployment web')).toContain('deployment.apps "web" deleted');
    await run('wait pods -l app=web --for=delete');
    expect(await run('get pods -o name')).toBe('');
  });

  it.skipIf(!found)('kubectl follows what happens, and what a container prints', async () => {
    const watch = kubectl.start(['get', 'configmaps', '-w', '-o=name']);
    let seen = '';
    watch.stdout!.on('data', (text) => {
      seen += text;
    });
    await expect.poll(() => seen, { timeout }).toBe('configmap/kube-root-ca.crt\n');
    await type(kubectl, 'create configmap new');
    await expect.poll(() => seen, { timeout }).toMatch(/\nconfigmap\/new\n$/);
    watch.kill();
    await type(kubectl, 'delete configmap new');
    const run = 'run one --image=busybox --restart=Never';
    // On a busy computer, the container can end between its start and the attach. kubectl then warns, and reads the log.
    expect(await kubectl.run(`${run} --rm -i --quiet -- echo hi`.split(' '))).toEqual({
      code: 0,
      out: expect.stringMatching(/^hi\n/),
      err: expect.stringMatching(/^(warning: couldn't attach to pod\/one, .*\n)?$/),
    });
    const answers = await type(kubectl, `${run} --rm -i --quiet -- cat`, 'to you\n');
    expect(answers).toMatch(/^to you\n/);
    await type(kubectl, `${run} -- seq 3`);
    await type(kubectl, 'wait pod/one --for=jsonpath={.status.phase}=Succeeded');
    expect(await type(kubectl, 'logs -f one')).toBe('1\n2\n3\n');
    await type(kubectl, 'delete pod one');
  });

  it.skipIf(!found)('kubectl changes custom objects without a warning', async () => {
    const schema = { openAPIV3Schema: { type: 'object' } };
    const definition = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'shops.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Namespaced',
        names: { plural: 'shops', kind: 'Shop' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    };
    const shop = { apiVersion: 'example.com/v1', kind: 'Shop', metadata: { name: 'one' } };
    await type(kubectl, 'apply -f -', JSON.stringify(definition));
    await type(kubectl, 'wait crd/shops.example.com --for=condition=Established');
    for (const line of ['apply -f -', 'apply --server-side -f -', 'diff -f -'])
      await type(kubectl, line, JSON.stringify(shop));
    await type(kubectl, 'label shop one a=b');
    await type(kubectl, 'delete crd shops.example.com');
  });

  it.skipIf(!found)('Helm installs, changes and removes what it has made itself', async () => {
    await type(helm, `create ${join(helm.home, 'starter')}`);
    const run = (line: string) => type(helm, line);
    // Its Pods have probes, for which people wait ten seconds.
    const chart = `${join(helm.home, 'starter')} --set livenessProbe=null,readinessProbe=null`;
    expect(await run(`install own ${chart} --wait`)).toContain('STATUS: deployed');
    expect(await run(`upgrade own ${chart},replicaCount=2 --wait`)).toContain('REVISION: 2');
    expect(await run('rollback own 1 --wait')).toContain('Rollback was a success');
    expect(await run('list')).toMatch(/^own\s+default\s+3\s.*\sdeployed\s+starter-0\.1\.0/m);
    expect(await run('uninstall own --wait')).toBe('release "own" uninstalled\n');
    expect(await run('list --short')).toBe('');
    await untilNoPods();
  });

  it.skipIf(!found)('Helm installs and removes a chart of the course', async () => {
    const chart = join(courseRoot, 'cluster', 'charts', 'hello');
    await type(helm, `install hello ${chart} --wait`);
    await type(helm, 'uninstall hello --wait');
    expect(await type(kubectl, 'get deployments -o name')).toBe('');
    await untilNoPods();
  });
});
