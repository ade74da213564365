import type { Lifecycle, LifecycleHandler } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, busybox, makePod, pause, readLog, startPod } from '../../../pods.ts';

/** The hook handlers that can call another Pod, each with an image that supports it. */
const hookHandlers = {
  exec: {
    image: agnhost,
    handler: (address: string, name: string): LifecycleHandler => ({
      exec: { command: ['sh', '-c', `curl http://${address}:8080/echo?msg=${name}`] },
    }),
  },
  http: {
    image: pause,
    handler: (host: string, name: string): LifecycleHandler => ({
      httpGet: { path: `/echo?msg=${name}`, host, port: 8080 },
    }),
  },
};

/** Upstream: test/e2e/common/node/lifecycle_hook.go and test/e2e/node/pre_stop.go. */
export const lifecycleHookChecks: readonly ConformanceCheck[] = [
  ...(['postStart', 'preStop'] as const).flatMap((type) =>
    Object.entries(hookHandlers).map(([handlerType, { image, handler }]): ConformanceCheck => {
      const name = type.toLowerCase();
      return {
        name: `Container Lifecycle Hook when create a pod with lifecycle hook should execute ${name} ${handlerType} hook properly`,
        async run(cluster) {
          const server = makePod('server', { image: agnhost, args: ['netexec'] });
          const { status } = await startPod(cluster, server);
          const lifecycle = { [type]: handler(status!.podIP!, name) };
          await startAndDeletePod(cluster, image, lifecycle);
          const wasHookCalled = async () =>
            (await readLog(cluster, 'server')).includes(`GET /echo?msg=${name}`);
          await cluster.eventually(wasHookCalled, true, 30);
        },
      };
    }),
  ),
  {
    name: 'PreStop should call prestop when killing a pod',
    async run(cluster) {
      const ports = [{ containerPort: 8080 }];
      const server = makePod('server', { image: agnhost, args: ['nettest'], ports });
      const { status } = await startPod(cluster, server);
      const postData = '--post-data={"Source": "prestop"}';
      const command = ['wget', '-O-', postData, `http://${status!.podIP}:8080/write`];
      await startAndDeletePod(cluster, busybox, { preStop: { exec: { command } } });
      const countReceived = async () =>
        (await cluster.get(`${cluster.url('pods', 'server')}/proxy/read`)).Received?.prestop;
      await cluster.eventually(countReceived, 1);
    },
  },
];

/** Starts a Pod with a lifecycle hook, deletes it, and waits until it's gone. */
async function startAndDeletePod(
  cluster: ConformanceClient,
  image: string,
  lifecycle: Lifecycle,
): Promise<void> {
  const command = image === busybox ? { command: ['sleep', '600'] } : {};
  await startPod(cluster, makePod('hooked', { image, lifecycle, ...command }));
  const url = cluster.url('pods', 'hooked');
  await cluster.request('DELETE', url, { gracePeriodSeconds: 15 });
  await cluster.waitForStatusCode(url, 404);
}
