import type { Container, Pod, VolumeMount } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, runPod, shellCommand, startPod } from '../../../pods.ts';

const testEnv = { env: [{ name: 'TEST_VAR', value: 'test-value' }] };
const echoScript = 'TEST_VAR=wrong echo "$(TEST_VAR)"';

/** Upstream: test/e2e/common/node/expansion.go. */
export const variableExpansionChecks: readonly ConformanceCheck[] = [
  {
    name: 'Variable Expansion should allow composing env vars into new env vars',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const env = [
        { name: 'FOO', value: 'foo-value' },
        { name: 'BAR', value: 'bar-value' },
        { name: 'FOOBAR', value: '$(FOO);;$(BAR)' },
      ];
      const log = await runPod(cluster, makePod('reader', { command: shellCommand('env'), env }));
      for (const line of ['FOO=foo-value', 'BAR=bar-value', 'FOOBAR=foo-value;;bar-value'])
        cluster.expect(log.split('\n').includes(line), true);
    },
  },
  ...Object.entries({
    command: { command: shellCommand(echoScript) },
    args: { command: ['sh', '-c'], args: [echoScript] },
  }).map(
    ([field, overrides]): ConformanceCheck => ({
      name: `Variable Expansion should allow substituting values in a container's ${field}`,
      suspect: 'kubelet/compute-pod-actions',
      async run(cluster) {
        const log = await runPod(cluster, makePod('reader', { ...testEnv, ...overrides }));
        cluster.expect(log, 'test-value\n');
      },
    }),
  ),
  {
    name: 'Variable Expansion should allow substituting values in a volume subpath',
    needs: ['isolation'],
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const pod = makeSubPathPod('$(POD_NAME)', 'test -d /whole/reader; echo $?', [
        { name: 'POD_NAME', value: 'reader' },
      ]);
      cluster.expect(await runPod(cluster, pod), '0\n');
    },
  },
  ...Object.entries({ backticks: '..', 'absolute path': '/tmp' }).map(
    ([title, value]): ConformanceCheck => ({
      name: `Variable Expansion should fail substituting values in a volume subpath with ${title}`,
      suspect: 'kubelet/compute-pod-actions',
      async run(cluster) {
        const env = [{ name: 'POD_NAME', value }];
        await cluster.create('pods', makeSubPathPod('$(POD_NAME)', 'true', env));
        const url = cluster.url('pods', 'reader');
        const getWaitingReason = async () =>
          (await cluster.get(url)).status.containerStatuses?.[0]?.state.waiting?.reason;
        await cluster.eventually(getWaitingReason, 'CreateContainerConfigError');
      },
    }),
  ),
  {
    name: 'Variable Expansion should verify that a failing subpath expansion can be modified during the lifecycle of a container',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const { metadata, spec } = makeAnnotationSubPathPod();
      await cluster.create('pods', { metadata: { ...metadata, annotations: { not: 'it' } }, spec });
      const url = cluster.url('pods', 'reader');
      const getPhase = async () => (await cluster.get(url)).status.phase;
      await cluster.consistently(getPhase, 'Pending');
      await cluster.request('PATCH', url, { metadata: { annotations: { part: 'mypath' } } });
      await cluster.eventually(getPhase, 'Running');
    },
  },
  {
    name: 'Variable Expansion should succeed in writing subpaths in container',
    needs: ['isolation'],
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await startPod(cluster, makeAnnotationSubPathPod());
      const writeCommand = shellCommand(
        'touch /whole/mypath/foo/test.log && test -f /part/test.log',
      );
      cluster.expect((await cluster.exec('reader', writeCommand)).status, 'Success');
      const url = cluster.url('pods', 'reader');
      await cluster.request('PATCH', url, { metadata: { annotations: { part: 'mynewpath' } } });
      await cluster.consistently(async () => (await cluster.get(url)).status.phase, 'Running', 1);
      await cluster.request('DELETE', url, { gracePeriodSeconds: 1 });
      await cluster.waitForStatusCode(url, 404);
    },
  },
];

/**
 * Builds a Pod that mounts a volume twice: in full at `/whole`, and through `subPathExpr` at
 * `/part`.
 */
function makeSubPathPod(subPathExpr: string, command: string, env: Container['env']): Pod {
  const volumeMounts: VolumeMount[] = [
    { name: 'work', mountPath: '/part', subPathExpr },
    { name: 'work', mountPath: '/whole' },
  ];
  const volumes = [{ name: 'work', emptyDir: {} }];
  return makePod('reader', { command: shellCommand(command), env, volumeMounts }, { volumes });
}

function makeAnnotationSubPathPod(): Pod {
  const fieldRef = { fieldPath: "metadata.annotations['part']" };
  const env = [
    { name: 'POD_NAME', value: 'foo' },
    { name: 'ANNOTATION', valueFrom: { fieldRef } },
  ];
  const { metadata, spec } = makeSubPathPod('$(ANNOTATION)/$(POD_NAME)', 'tail -f /dev/null', env);
  return { metadata: { ...metadata, annotations: { part: 'mypath' } }, spec };
}
