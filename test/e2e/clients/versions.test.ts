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

// Tests the behavior that varies between client versions: how they wait, what they send, and which
// warnings they print.

const root = mkdtempSync(join(tmpdir(), 'course-clients-'));
let cluster: OpenCluster;
let kubeconfig: string;
beforeAll(async () => {
  const folder = new ClusterFolder(root);
  const settings = folder.createSettings(1, 'token');
  cluster = await openCluster({ folder, settings, root, own: [], runFolder: join(root, 'run') });
  kubeconfig = formatKubeconfig({ ...settings, port: cluster.web.port });
});
afterAll(async () => {
  await cluster.close();
  rmSync(root, { recursive: true, force: true });
});

/** Generous, because a busy machine can be slow. */
const timeout = 120_000;

describe.each([oldest, newest])('kubectl and Helm for %s', { timeout }, async (release) => {
  const installed = await findClients(release);
  const clients = installed ?? { kubectl: '', helm: '' };
  let kubectl: ClientProgram;
  let helm: ClientProgram;
  beforeAll(() => {
    kubectl = new ClientProgram(clients.kubectl, kubeconfig);
    helm = new ClientProgram(clients.helm, kubeconfig);
  });
  afterAll(() => {
    for (const { home } of [kubectl, helm]) rmSync(home, { recursive: true });
  });

  /** Runs a command and returns its stdout. The command must succeed without warnings. */
  async function runClient(client: ClientProgram, line: string, input?: string): Promise<string> {
    const { code, out, err } = await client.run(line.split(' '), input);
    expect({ line, code, err }).toEqual({ line, code: 0, err: '' });
    return out;
  }

  /**
   * Helm only waits for the objects it created. The garbage collector deletes the Pods afterward.
   */
  const waitForNoPods = () =>
    expect.poll(() => runClient(kubectl, 'get pods -o name'), { timeout }).toBe('');

  it.skipIf(!installed)('kubectl waits for rollouts, conditions and deletions', async () => {
    const run = (line: string) => runClient(kubectl, line);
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

  it.skipIf(!installed)('kubectl streams watch events and container output', async () => {
    const watch = kubectl.start(['get', 'configmaps', '-w', '-o=name']);
    let watchOutput = '';
    watch.stdout!.on('data', (text) => {
      watchOutput += text;
    });
    await expect.poll(() => watchOutput, { timeout }).toBe('configmap/kube-root-ca.crt\n');
    await runClient(kubectl, 'create configmap new');
    await expect.poll(() => watchOutput, { timeout }).toMatch(/\nconfigmap\/new\n$/);
    watch.kill();
    await runClient(kubectl, 'delete configmap new');
    const run = 'run one --image=busybox --restart=Never';
    // On a busy machine, the container may exit before kubectl attaches. kubectl then prints a
    // warning and falls back to the log.
    expect(await kubectl.run(`${run} --rm -i --quiet -- echo hi`.split(' '))).toEqual({
      code: 0,
      out: expect.stringMatching(/^hi\n/),
      err: expect.stringMatching(/^(warning: couldn't attach to pod\/one, .*\n)?$/),
    });
    const echoed = await runClient(kubectl, `${run} --rm -i --quiet -- cat`, 'to you\n');
    expect(echoed).toMatch(/^to you\n/);
    await runClient(kubectl, `${run} -- seq 3`);
    await runClient(kubectl, 'wait pod/one --for=jsonpath={.status.phase}=Succeeded');
    expect(await runClient(kubectl, 'logs -f one')).toBe('1\n2\n3\n');
    await runClient(kubectl, 'delete pod one');
  });

  it.skipIf(!installed)('kubectl modifies custom resources without warnings', async () => {
    const schema = { openAPIV3Schema: { type: 'object' } };
    const crd = {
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
    await runClient(kubectl, 'apply -f -', JSON.stringify(crd));
    await runClient(kubectl, 'wait crd/shops.example.com --for=condition=Established');
    for (const line of ['apply -f -', 'apply --server-side -f -', 'diff -f -'])
      await runClient(kubectl, line, JSON.stringify(shop));
    await runClient(kubectl, 'label shop one a=b');
    await runClient(kubectl, 'delete crd shops.example.com');
  });

  it.skipIf(!installed)(
    'Helm installs, upgrades, rolls back and uninstalls a chart from `helm create`',
    async () => {
      await runClient(helm, `create ${join(helm.home, 'starter')}`);
      const run = (line: string) => runClient(helm, line);
      // Disable the chart's probes, which would add a ten-second wait.
      const chart = `${join(helm.home, 'starter')} --set livenessProbe=null,readinessProbe=null`;
      expect(await run(`install own ${chart} --wait`)).toContain('STATUS: deployed');
      expect(await run(`upgrade own ${chart},replicaCount=2 --wait`)).toContain('REVISION: 2');
      expect(await run('rollback own 1 --wait')).toContain('Rollback was a success');
      expect(await run('list')).toMatch(/^own\s+default\s+3\s.*\sdeployed\s+starter-0\.1\.0/m);
      expect(await run('uninstall own --wait')).toBe('release "own" uninstalled\n');
      expect(await run('list --short')).toBe('');
      await waitForNoPods();
    },
  );

  it.skipIf(!installed)("Helm installs and uninstalls one of the course's charts", async () => {
    const chart = join(courseRoot, 'cluster', 'charts', 'hello');
    await runClient(helm, `install hello ${chart} --wait`);
    await runClient(helm, 'uninstall hello --wait');
    expect(await runClient(kubectl, 'get deployments -o name')).toBe('');
    await waitForNoPods();
  });
});
