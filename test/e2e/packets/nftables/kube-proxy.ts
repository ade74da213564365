import { join } from 'node:path';
import type { ProxyState } from 'course/kit';
import { buildSync } from 'esbuild';
import { vi } from 'vitest';
import { http, pod, toState } from '../../../../grader/answer-keys/proxy/nftables/objects.ts';
import type { NetnsSandbox } from '../netns-sandbox.ts';
import { onHost } from '../open-connections.ts';
import type { ApiRequest } from '../programs/control-plane.ts';

const program = '/run/control-plane.cjs';
const command = onHost('node', process.execPath, program);

/** Starts etcd, kube-apiserver and kube-proxy on the sandbox's node. They stop when it closes. */
export async function startKubeProxy(sandbox: NetnsSandbox, binary: string): Promise<void> {
  const entryPoints = [join(import.meta.dirname, '../programs/control-plane.ts')];
  const { outputFiles } = buildSync({ entryPoints, bundle: true, platform: 'node', write: false });
  await sandbox.run(['sh', '-c', `cat > ${program}`], outputFiles[0]!.text);
  await sandbox.start([...command, binary]);
}

/** Changes the apiserver's objects to `states[index]`, and waits until kube-proxy has caught up. */
export async function syncKubeProxy(
  sandbox: NetnsSandbox,
  states: readonly ProxyState[],
  index: number,
): Promise<void> {
  // Each watch delivers in order, so once this last Service has its endpoint, the rest is done too.
  const name = `shop/marker-${index}`;
  const marker = toState([
    { name, clusterIP: `10.96.1.${index + 1}`, ports: [http], pods: [pod(2)] },
  ]);
  const requests = [...listRequests(states[index]!, states[index - 1]), ...listRequests(marker)];
  await sandbox.run(command, JSON.stringify(requests));
  const check = `nft list chains ip | grep -q 'endpoint-.*${name}/' || { tail /run/kube-proxy.log >&2; false; }`;
  await vi.waitFor(() => sandbox.run(onHost('node', 'sh', '-c', check)), {
    timeout: 120_000,
    interval: 200,
  });
}

/** Deletions come first, because a new Service may take over a cluster IP. */
function listRequests(after: ProxyState, before: ProxyState = toState([])): ApiRequest[] {
  const existing = indexByUrl(before);
  const wanted = indexByUrl(after);
  const removed = [...existing.keys()].filter((url) => !wanted.has(url));
  return [
    ...removed.map((url): ApiRequest => ({ method: 'DELETE', url, body: {} })),
    ...[...wanted].map(
      ([url, body]): ApiRequest =>
        existing.has(url)
          ? { method: 'PUT', url, body }
          : { method: 'POST', url: join(url, '..'), body },
    ),
  ];
}

function indexByUrl({ services, slices }: ProxyState): Map<string, object> {
  const collections = [
    ['/api/v1', 'services', services],
    ['/apis/discovery.k8s.io/v1', 'endpointslices', slices],
  ] as const;
  return new Map(
    collections.flatMap(([api, resource, objects]) =>
      objects.map((object): [string, object] => {
        const { namespace, name } = object.metadata!;
        return [`${api}/namespaces/${namespace}/${resource}/${name}`, object];
      }),
    ),
  );
}
