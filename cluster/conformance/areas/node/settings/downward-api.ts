import type { EnvVar, ResourceRequirements } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, runPod, shellCommand } from '../../../pods.ts';

const ipPattern = String.raw`\d+\.\d+\.\d+\.\d+`;
const resources: ResourceRequirements = {
  requests: { cpu: '250m', memory: '32Mi' },
  limits: { cpu: '1250m', memory: '64Mi' },
};

/** Upstream: test/e2e/common/node/downwardapi.go. */
export const downwardApiChecks: readonly ConformanceCheck[] = [
  {
    name: 'Downward API should provide pod name, namespace and IP address as env vars',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) =>
      expectEnvVars(cluster, [
        [fieldEnvVar('metadata.name'), 'reader'],
        [fieldEnvVar('metadata.namespace'), cluster.namespace],
        [fieldEnvVar('status.podIP'), ipPattern],
      ]),
  },
  {
    name: 'Downward API should provide host IP as an env var',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) => expectEnvVars(cluster, [[fieldEnvVar('status.hostIP'), ipPattern]]),
  },
  {
    name: 'Downward API should provide hostIPs as an env var',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) => expectEnvVars(cluster, [[fieldEnvVar('status.hostIPs'), ipPattern]]),
  },
  {
    name: 'Downward API should provide pod UID as env vars',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) =>
      expectEnvVars(cluster, [
        [fieldEnvVar('metadata.uid'), '[a-z0-9]{8}(-[a-z0-9]{4}){3}-[a-z0-9]{12}'],
      ]),
  },
  {
    name: "Downward API should provide container's limits.cpu/memory and requests.cpu/memory as env vars",
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) =>
      expectEnvVars(cluster, [
        [resourceEnvVar('limits.cpu'), '2'],
        [resourceEnvVar('limits.memory'), '67108864'],
        [resourceEnvVar('requests.cpu'), '1'],
        [resourceEnvVar('requests.memory'), '33554432'],
      ]),
  },
  {
    name: 'Downward API should provide default limits.cpu/memory from node allocatable',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) =>
      expectEnvVars(
        cluster,
        [
          [resourceEnvVar('limits.cpu'), '[1-9][0-9]*'],
          [resourceEnvVar('limits.memory'), '[1-9][0-9]*'],
        ],
        {},
      ),
  },
];

function fieldEnvVar(fieldPath: string): EnvVar {
  return { name: 'FIELD', valueFrom: { fieldRef: { fieldPath } } };
}

function resourceEnvVar(name: string): EnvVar {
  return { name: 'RESOURCE', valueFrom: { resourceFieldRef: { resource: name } } };
}

/** Runs a container with these variables and verifies that each value matches its pattern. */
async function expectEnvVars(
  cluster: ConformanceClient,
  expected: readonly (readonly [variable: EnvVar, value: string])[],
  containerResources = resources,
): Promise<void> {
  const env = expected.map(([variable], index) => ({ ...variable, name: `VALUE_${index}` }));
  const container = { command: shellCommand('env'), env, resources: containerResources };
  const lines = (await runPod(cluster, makePod('reader', container))).split('\n');
  for (const [index, [, pattern]] of expected.entries()) {
    const linePattern = new RegExp(`^VALUE_${index}=${pattern}$`);
    if (!lines.some((each) => linePattern.test(each)))
      throw cluster.fail(String(linePattern), lines.join(', '));
  }
}
