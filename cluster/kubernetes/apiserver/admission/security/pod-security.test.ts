import { beforeAll, beforeEach, expect, it } from 'vitest';
import { testAccess } from '../../../../client/fake-access.ts';
import { loadReferences } from '../../../../client/load-references.ts';
import type { ClusterParts } from '../../../parts.ts';
import { TestApi } from '../../../testing/test-api.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';

let parts: ClusterParts;
let test: TestCluster;
let api: TestApi;

beforeAll(async () => {
  parts = await loadReferences();
});

beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
});

const pods = '/api/v1/namespaces/default/pods';

function label(labels: Readonly<Record<string, string>>): string {
  test.pass(1);
  const written = Object.entries(labels).map(([key, value]) => [
    `pod-security.kubernetes.io/${key}`,
    value,
  ]);
  const patch = { metadata: { labels: Object.fromEntries(written) } };
  const url = '/api/v1/namespaces/default';
  const warnings = api.warningsOf(() => api.ask('PATCH', url, patch));
  test.pass(1);
  return warnings;
}

const container = { name: 'nginx', image: 'nginx' };

it('refuses a Pod that does not say how careful it is', () => {
  label({ enforce: 'restricted' });
  const pod = { metadata: { name: 'web' }, spec: { containers: [container] } };
  expect(api.ask('POST', pods, pod).message).toBe(
    'pods "web" is forbidden: violates PodSecurity "restricted:latest": ' +
      'allowPrivilegeEscalation != false (container "nginx" must set securityContext.allowPrivilegeEscalation=false), ' +
      'unrestricted capabilities (container "nginx" must set securityContext.capabilities.drop=["ALL"]), ' +
      'runAsNonRoot != true (pod or container "nginx" must set securityContext.runAsNonRoot=true), ' +
      'seccompProfile (pod or container "nginx" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
  );
  const securityContext = {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const careful = { ...pod, spec: { containers: [{ ...container, securityContext }] } };
  expect(api.ask('POST', pods, careful).code).toBe(201);
});

it('refuses what gives a Pod power over its node', () => {
  label({ enforce: 'baseline', 'enforce-version': 'v1.32' });
  const spec = {
    hostNetwork: true,
    containers: [{ ...container, securityContext: { privileged: true } }],
    volumes: [{ name: 'root', hostPath: { path: '/' } }],
  };
  expect(api.ask('POST', pods, { metadata: { name: 'root' }, spec }).message).toBe(
    'pods "root" is forbidden: violates PodSecurity "baseline:v1.32": host namespaces (hostNetwork=true), ' +
      'hostPath volumes (volume "root"), privileged (container "nginx" must not set securityContext.privileged=true)',
  );
  const usual = { metadata: { name: 'usual' }, spec: { containers: [container] } };
  expect(api.ask('POST', pods, usual).code).toBe(201);
});

it('warns of Deployments, and of Pods that are there already', () => {
  test.you.create('pods', {
    metadata: { name: 'old' },
    spec: { containers: [container], hostPID: true },
  });
  expect(label({ enforce: 'baseline', warn: 'baseline' })).toBe(
    '299 - "existing pods in namespace \\"default\\" violate the new PodSecurity enforce level \\"baseline:latest\\"", ' +
      '299 - "old: host namespaces"',
  );
  const template = {
    metadata: { labels: { app: 'x' } },
    spec: { containers: [container], hostIPC: true },
  };
  const deployment = {
    metadata: { name: 'x' },
    spec: { selector: { matchLabels: { app: 'x' } }, template },
  };
  const warnings = api.warningsOf(() =>
    api.ask('POST', '/apis/apps/v1/namespaces/default/deployments', deployment),
  );
  expect(warnings).toContain(
    '299 - "would violate PodSecurity \\"baseline:latest\\": host namespaces (hostIPC=true)"',
  );
});
