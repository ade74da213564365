import type { EnvVar, ResourceRequirements } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, runPod, shellCommand } from '../../../pods.ts';

const address = String.raw`\d+\.\d+\.\d+\.\d+`;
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
      expectVariables(cluster, [
        [field('metadata.name'), 'reader'],
        [field('metadata.namespace'), cluster.namespace],
        [field('status.podIP'), address],
      ]),
  },
  {
    name: 'Downward API should provide host IP as an env var',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) => expectVariables(cluster, [[field('status.hostIP'), address]]),
  },
  {
    name: 'Downward API should provide hostIPs as an env var',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) => expectVariables(cluster, [[field('status.hostIPs'), address]]),
  },
  {
    name: 'Downward API should provide pod UID as env vars',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) =>
      expectVariables(cluster, [
        [field('metadata.uid'), '[a-z0-9]{8}(-[a-z0-9]{4}){3}-[a-z0-9]{12}'],
      ]),
  },
  {
    name: "Downward API should provide container's limits.cpu/memory and requests.cpu/memory as env vars",
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) =>
      expectVariables(cluster, [
        [resource('limits.cpu'), '2'],
        [resource('limits.memory'), '67108864'],
        [resource('requests.cpu'), '1'],
        [resource('requests.memory'), '33554432'],
      ]),
  },
  {
    name: 'Downward API should provide default limits.cpu/memory from node allocatable',
    suspect: 'kubelet/compute-pod-actions',
    run: (cluster) =>
      expectVariables(
        cluster,
        [
          [resource('limits.cpu'), '[1-9][0-9]*'],
          [resource('limits.memory'), '[1-9][0-9]*'],
        ],
        {},
      ),
  },
];

function field(fieldPath: string): EnvVar {
  return { name: 'FIELD', valueFrom: { fieldRef: { fieldPath } } };
}

function resource(name: string): EnvVar {
  return { name: 'RESOURCE', valueFrom: { resourceFieldRef: { resource: name } } };
}

/** Runs a container with these variables, and looks whether each has a value like this. */
async function expectVariables(
  cluster: ConformanceClient,
  wanted: readonly (readonly [variable: EnvVar, value: string])[],
  uses = resources,
): Promise<void> {
  const env = wanted.map(([variable], index) => ({ ...variable, name: `VALUE_${index}` }));
  const container = { command: shellCommand('env'), env, resources: uses };
  const lines = (await runPod(cluster, makePod('reader', container))).split('\n');
  for (const [index, [, value]] of wanted.entries()) {
    const line = new RegExp(`^VALUE_${index}=${value}$`);
    if (!lines.some((each) => line.test(each))) throw cluster.fail(String(line), lines.join(', '));
  }
}
