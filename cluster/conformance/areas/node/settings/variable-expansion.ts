import type { Container, Pod, VolumeMount } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, runPod, shellCommand, startPod } from '../../../pods.ts';

const testValue = { env: [{ name: 'TEST_VAR', value: 'test-value' }] };
const print = 'TEST_VAR=wrong echo "$(TEST_VAR)"';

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
    command: { command: shellCommand(print) },
    args: { command: ['sh', '-c'], args: [print] },
  }).map(
    ([where, words]): ConformanceCheck => ({
      name: `Variable Expansion should allow substituting values in a container's ${where}`,
      suspect: 'kubelet/compute-pod-actions',
      async run(cluster) {
        const log = await runPod(cluster, makePod('reader', { ...testValue, ...words }));
        cluster.expect(log, 'test-value\n');
      },
    }),
  ),
  {
    name: 'Variable Expansion should allow substituting values in a volume subpath',
    needs: ['walls'],
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const pod = mountPart('$(POD_NAME)', 'test -d /whole/reader; echo $?', [
        { name: 'POD_NAME', value: 'reader' },
      ]);
      cluster.expect(await runPod(cluster, pod), '0\n');
    },
  },
  ...Object.entries({ backticks: '..', 'absolute path': '/tmp' }).map(
    ([what, value]): ConformanceCheck => ({
      name: `Variable Expansion should fail substituting values in a volume subpath with ${what}`,
      suspect: 'kubelet/compute-pod-actions',
      async run(cluster) {
        const env = [{ name: 'POD_NAME', value }];
        await cluster.create('pods', mountPart('$(POD_NAME)', 'true', env));
        const url = cluster.url('pods', 'reader');
        const reason = async () =>
          (await cluster.get(url)).status.containerStatuses?.[0]?.state.waiting?.reason;
        await cluster.eventually(reason, 'CreateContainerConfigError');
      },
    }),
  ),
  {
    name: 'Variable Expansion should verify that a failing subpath expansion can be modified during the lifecycle of a container',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const { metadata, spec } = mountOfAnnotation();
      await cluster.create('pods', { metadata: { ...metadata, annotations: { not: 'it' } }, spec });
      const url = cluster.url('pods', 'reader');
      const phase = async () => (await cluster.get(url)).status.phase;
      await cluster.consistently(phase, 'Pending');
      await cluster.request('PATCH', url, { metadata: { annotations: { part: 'mypath' } } });
      await cluster.eventually(phase, 'Running');
    },
  },
  {
    name: 'Variable Expansion should succeed in writing subpaths in container',
    needs: ['walls'],
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await startPod(cluster, mountOfAnnotation());
      const write = shellCommand('touch /whole/mypath/foo/test.log && test -f /part/test.log');
      cluster.expect((await cluster.exec('reader', write)).status, 'Success');
      const url = cluster.url('pods', 'reader');
      await cluster.request('PATCH', url, { metadata: { annotations: { part: 'mynewpath' } } });
      await cluster.consistently(async () => (await cluster.get(url)).status.phase, 'Running', 1);
      await cluster.request('DELETE', url, { gracePeriodSeconds: 1 });
      await cluster.eventually(async () => (await cluster.send('GET', url)).status, 404);
    },
  },
];

/** A Pod that sees a volume as a whole, and a part of it that its variables name. */
function mountPart(subPathExpr: string, command: string, env: Container['env']): Pod {
  const volumeMounts: VolumeMount[] = [
    { name: 'work', mountPath: '/part', subPathExpr },
    { name: 'work', mountPath: '/whole' },
  ];
  const volumes = [{ name: 'work', emptyDir: {} }];
  return makePod('reader', { command: shellCommand(command), env, volumeMounts }, { volumes });
}

function mountOfAnnotation(): Pod {
  const fieldRef = { fieldPath: "metadata.annotations['part']" };
  const env = [
    { name: 'POD_NAME', value: 'foo' },
    { name: 'ANNOTATION', valueFrom: { fieldRef } },
  ];
  const { metadata, spec } = mountPart('$(ANNOTATION)/$(POD_NAME)', 'tail -f /dev/null', env);
  return { metadata: { ...metadata, annotations: { part: 'mypath' } }, spec };
}
