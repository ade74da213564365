import type { PodSecurityContext, SecurityContext } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, runPod, shellCommand } from '../../../pods.ts';

const podContext: PodSecurityContext = { runAsUser: 1001, runAsGroup: 2001 };
const containerContext: SecurityContext = { runAsUser: 1002, runAsGroup: 2002 };

/** Upstream: test/e2e/common/node/security_context.go and test/e2e/node/security_context.go. */
export const securityContextChecks: readonly ConformanceCheck[] = [
  {
    name: 'Security Context When creating a container with runAsUser should run the container with uid 65534',
    needs: ['isolation'],
    async run(cluster) {
      const securityContext = { runAsUser: 65534 };
      const log = await runPod(
        cluster,
        makePod('who', { command: shellCommand('id -u'), securityContext }),
      );
      cluster.expect(log, '65534\n');
    },
  },
  {
    name: 'Security Context should support pod.Spec.SecurityContext.RunAsUser And pod.Spec.SecurityContext.RunAsGroup',
    needs: ['isolation'],
    async run(cluster) {
      const pod = makePod('who', { command: shellCommand('id') }, { securityContext: podContext });
      cluster.expect(parseIds(await runPod(cluster, pod)), ['1001', '2001']);
    },
  },
  {
    name: 'Security Context should support container.SecurityContext.RunAsUser And container.SecurityContext.RunAsGroup',
    needs: ['isolation'],
    async run(cluster) {
      const container = { command: shellCommand('id'), securityContext: containerContext };
      const pod = makePod('who', container, { securityContext: podContext });
      cluster.expect(parseIds(await runPod(cluster, pod)), ['1002', '2002']);
    },
  },
  {
    name: 'Security Context When creating a pod with readOnlyRootFilesystem should run the container with writable rootfs when readOnlyRootFilesystem=false',
    async run(cluster) {
      const securityContext = { readOnlyRootFilesystem: false };
      await runPod(
        cluster,
        makePod('writer', { command: shellCommand('echo > checkfile'), securityContext }),
      );
    },
  },
  {
    name: 'Security Context When creating a pod with privileged should run the container as unprivileged when false',
    needs: ['isolation', 'ip'],
    async run(cluster) {
      const command = shellCommand('ip link add dummy0 type dummy || true');
      const pod = makePod('maker', { command, securityContext: { privileged: false } });
      cluster.expectToContain(await runPod(cluster, pod), 'Operation not permitted');
    },
  },
  {
    name: 'Security Context when creating containers with AllowPrivilegeEscalation should not allow privilege escalation when false',
    needs: ['isolation'],
    async run(cluster) {
      const image = 'registry.k8s.io/e2e-test-images/nonewprivs:1.3';
      const securityContext = { allowPrivilegeEscalation: false, runAsUser: 1000 };
      const log = await runPod(cluster, makePod('climber', { image, securityContext }));
      cluster.expectToContain(log, 'Effective uid: 1000');
    },
  },
];

/** Extracts the user and group IDs from output like `uid=1001 gid=2001 groups=2001`. */
function parseIds(text: string): (string | undefined)[] {
  return ['uid', 'gid'].map((name) => new RegExp(`\\b${name}=(\\d+)`).exec(text)?.[1]);
}
