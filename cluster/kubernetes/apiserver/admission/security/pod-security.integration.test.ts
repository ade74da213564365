import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../../client/load-references.ts';
import { testAccess } from '../../../../client/test-access.ts';
import { TestApi } from '../../../testing/test-api.ts';
import { TestCluster } from '../../../testing/test-cluster.ts';

const parts = await loadReferences();
let test: TestCluster;
let api: TestApi;

beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
});

const podsUrl = '/api/v1/namespaces/default/pods';

/** Sets Pod Security labels on the default namespace and returns the response's warnings. */
function labelNamespace(labels: Readonly<Record<string, string>>): string {
  test.advance(1);
  const entries = Object.entries(labels).map(([key, value]) => [
    `pod-security.kubernetes.io/${key}`,
    value,
  ]);
  const patch = { metadata: { labels: Object.fromEntries(entries) } };
  const url = '/api/v1/namespaces/default';
  const warnings = api.warningsOf(() => api.request('PATCH', url, patch));
  test.advance(1);
  return warnings;
}

const container = { name: 'nginx', image: 'nginx' };

it('restricted rejects a Pod without a hardened security context', () => {
  labelNamespace({ enforce: 'restricted' });
  const pod = { metadata: { name: 'web' }, spec: { containers: [container] } };
  expect(api.request('POST', podsUrl, pod).message).toBe(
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
  const hardened = { ...pod, spec: { containers: [{ ...container, securityContext }] } };
  expect(api.request('POST', podsUrl, hardened).code).toBe(201);
});

it('baseline rejects host namespaces, hostPath volumes and privileged containers', () => {
  labelNamespace({ enforce: 'baseline', 'enforce-version': 'v1.32' });
  const spec = {
    hostNetwork: true,
    containers: [{ ...container, securityContext: { privileged: true } }],
    volumes: [{ name: 'root', hostPath: { path: '/' } }],
  };
  expect(api.request('POST', podsUrl, { metadata: { name: 'root' }, spec }).message).toBe(
    'pods "root" is forbidden: violates PodSecurity "baseline:v1.32": host namespaces (hostNetwork=true), ' +
      'hostPath volumes (volume "root"), privileged (container "nginx" must not set securityContext.privileged=true)',
  );
  const ordinary = { metadata: { name: 'usual' }, spec: { containers: [container] } };
  expect(api.request('POST', podsUrl, ordinary).code).toBe(201);
});

it('warns about existing Pods and new Deployments that violate the level', () => {
  test.you.create('pods', {
    metadata: { name: 'old' },
    spec: { containers: [container], hostPID: true },
  });
  expect(labelNamespace({ enforce: 'baseline', warn: 'baseline' })).toBe(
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
    api.request('POST', '/apis/apps/v1/namespaces/default/deployments', deployment),
  );
  expect(warnings).toContain(
    '299 - "would violate PodSecurity \\"baseline:latest\\": host namespaces (hostIPC=true)"',
  );
});
