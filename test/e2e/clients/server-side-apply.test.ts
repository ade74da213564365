import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { testAccess } from '../../../cluster/client/test-access.ts';
import { ApiFrontend } from '../../../cluster/kubernetes/http/api-frontend.ts';
import { TestCluster } from '../../../cluster/kubernetes/testing/test-cluster.ts';
import { TestServer } from '../../../cluster/kubernetes/testing/test-server.ts';
import { ClientProgram } from '../../../cluster/servers/http/testing/client-program.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { findMissingProgram, KubeApiserver } from '../../oracle/kube-apiserver.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { nightly } from '../../support/nightly.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

/** An apiserver for the clients. `settle` lets its controllers finish their writes. */
interface Target {
  readonly kubeconfig: string;
  settle(): void;
  close(): unknown;
}

const clients = await findClients(newest);
const missing = findMissingProgram();
if (missing) reportSkipped(`Helm isn't tried with the real apiserver, because ${missing}`);
const vault = join(import.meta.dirname, 'vault-chart');
const courseCharts = ['hello', 'shop', 'toy-shop', 'websites'].map((name) =>
  join(courseRoot, 'cluster', 'charts', name),
);
const timeout = 300_000;

describe.skipIf(!clients)("with the course's apiserver", { timeout }, () => {
  testClients(openCourseTarget);
});

describe.skipIf(!clients || missing)('with kube-apiserver', { timeout, ...nightly }, () => {
  testClients(openRealTarget);
});

function testClients(open: () => Promise<Target>): void {
  let target: Target;
  let kubectl: ClientProgram;
  let helm: ClientProgram;
  beforeAll(async () => {
    target = await open();
    kubectl = new ClientProgram(clients!.kubectl, target.kubeconfig);
    helm = new ClientProgram(clients!.helm, target.kubeconfig);
  }, timeout);
  afterAll(async () => {
    await target.close();
    for (const { home } of [kubectl, helm]) rmSync(home, { recursive: true });
  });

  /** Lists the manifest's objects with their versions. */
  async function readVersions(namespace: string, manifest: string): Promise<string> {
    target.settle();
    const columns =
      'custom-columns=:kind,:metadata.name,:metadata.resourceVersion,:metadata.generation';
    return run(kubectl, ['get', '-n', namespace, '-f-', '-o', columns], manifest);
  }

  async function expectNoChange(
    namespace: string,
    manifest: string,
    install: () => Promise<string>,
  ): Promise<void> {
    await install();
    const before = await readVersions(namespace, manifest);
    await install();
    expect(await readVersions(namespace, manifest)).toBe(before);
  }

  const render = (chart: string) => run(helm, ['template', 'a', chart, '--include-crds']);
  const upgrade = (chart: string, namespace: string) => [
    'upgrade',
    '--install',
    'a',
    chart,
    '-n',
    namespace,
    '--create-namespace',
  ];
  const apply = (namespace: string) => ['apply', '--server-side', '-n', namespace, '-f-'];

  async function installTwice(chart: string, namespace: string): Promise<void> {
    const manifest = await render(chart);
    await expectNoChange(namespace, manifest, () => run(helm, upgrade(chart, namespace)));
    const other = `${namespace}-applied`;
    await run(kubectl, ['create', 'namespace', other]);
    await expectNoChange(other, manifest, () => run(kubectl, apply(other), manifest));
  }

  it('a second install changes nothing, and an install after other writes conflicts with them', async () => {
    await installTwice(vault, 'vault');
    const boxes = '{"spec":{"boxes":[{"name":"a","size":2}]}}';
    for (const namespace of ['vault', 'vault-applied']) {
      await run(kubectl, ['scale', '-n', namespace, 'deployment/vault', '--replicas=2']);
      await run(kubectl, ['patch', '-n', namespace, 'safe/vault', '--type=merge', '-p', boxes]);
    }
    const upgraded = await helm.run(upgrade(vault, 'vault'));
    const applied = await kubectl.run(apply('vault-applied'), await render(vault));
    for (const { code, err } of [upgraded, applied]) {
      expect(code).toBe(1);
      expect(err).toContain(
        'Apply failed with 1 conflict: conflict with "kubectl" with subresource "scale" using apps/v1: .spec.replicas',
      );
      expect(err).toContain(
        'Apply failed with 1 conflict: conflict with "kubectl-patch" using example.com/v1: .spec.boxes[name="a"].size',
      );
    }
    await run(helm, [...upgrade(vault, 'vault'), '--force-conflicts']);
    const values = '-o=jsonpath={.items[*].spec.replicas} {.items[*].spec.boxes[0].size}';
    expect(
      await run(kubectl, ['get', '-n', 'vault', 'deployment/vault', 'safe/vault', values]),
    ).toBe('1 1');
  });

  it("a second install of each of the course's charts changes nothing", nightly, async () => {
    for (const [i, chart] of courseCharts.entries()) await installTwice(chart, `chart-${i}`);
  });
}

/** Runs a command that must succeed, and returns its stdout. */
async function run(
  client: ClientProgram,
  args: readonly string[],
  input?: string,
): Promise<string> {
  const { code, out, err } = await client.run(args, input);
  expect(code, `${args.join(' ')}: ${err}`).toBe(0);
  return out;
}

/** The cluster's containers are simulated, so `settle` doesn't have to wait for them. */
async function openCourseTarget(): Promise<Target> {
  const testCluster = new TestCluster(await loadReferences(), testAccess);
  const server = await TestServer.open(testCluster, new ApiFrontend(testCluster.cluster.apiserver));
  const kubeconfig = JSON.stringify({
    'current-context': 'course',
    contexts: [{ name: 'course', context: { cluster: 'course' } }],
    clusters: [{ name: 'course', cluster: { server: server.url } }],
  });
  return { kubeconfig, settle: () => testCluster.advance(15), close: () => server.close() };
}

async function openRealTarget(): Promise<Target> {
  const apiserver = new KubeApiserver();
  try {
    await apiserver.start();
  } catch (error) {
    await apiserver.close();
    throw error;
  }
  const kubeconfig = readFileSync(apiserver.writeKubeconfig(), 'utf8');
  return { kubeconfig, settle() {}, close: () => apiserver.close() };
}
