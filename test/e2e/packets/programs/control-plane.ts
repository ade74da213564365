// Runs inside the node's namespace, where the test itself can't connect. With the path of
// kube-proxy, starts it and an apiserver. Without, sends the requests on stdin to that apiserver.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, openSync, readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { KubeApiserver } from '../../../oracle/kube-apiserver.ts';
import { openKubeconfig } from '../../../oracle/real-server.ts';
import { addresses } from '../network.ts';

export interface ApiRequest {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly url: string;
  readonly body: object;
}

const kubeconfig = '/run/kubeconfig';
const [kubeProxy] = process.argv.slice(2);
void (kubeProxy ? start(kubeProxy) : (json(process.stdin) as Promise<ApiRequest[]>).then(send));

async function start(binary: string): Promise<void> {
  // The sandbox's private /run disappears with it.
  process.env.TMPDIR = '/run';
  const apiserver = new KubeApiserver();
  await apiserver.start();
  copyFileSync(apiserver.writeKubeconfig(), kubeconfig);
  const status = { addresses: [{ type: 'InternalIP', address: addresses.node }] };
  await send([
    { method: 'POST', url: '/api/v1/nodes', body: { metadata: { name: 'node' }, status } },
    { method: 'POST', url: '/api/v1/namespaces', body: { metadata: { name: 'shop' } } },
  ]);
  const flags = [
    `--kubeconfig=${kubeconfig}`,
    '--proxy-mode=nftables',
    '--hostname-override=node',
    // With these, kube-proxy changes no sysctls, some of which apply to the whole machine.
    '--conntrack-max-per-core=0',
    '--conntrack-tcp-timeout-established=0',
    '--conntrack-tcp-timeout-close-wait=0',
  ];
  const log = openSync('/run/kube-proxy.log', 'w');
  // kube-proxy's first sync doesn't wait for the Service range, and later ones may not add it.
  for (;;) {
    const env = { PATH: process.env.PATH };
    const child = spawn(binary, flags, { env, stdio: ['ignore', log, log] });
    while (!readClusterIPCheck()) {
      if (child.exitCode !== null) throw new Error(readFileSync('/run/kube-proxy.log', 'utf8'));
      await setTimeout(100);
    }
    if (readClusterIPCheck().includes('drop')) break;
    child.kill('SIGKILL');
    await once(child, 'exit');
    spawnSync('nft', ['delete table ip kube-proxy']);
  }
  console.log('open');
}

/** Returns the chain that drops packets to unallocated cluster IPs, or '' before the first sync. */
function readClusterIPCheck(): string {
  const command = 'list chain ip kube-proxy cluster-ips-check';
  return spawnSync('nft', [command], { encoding: 'utf8' }).stdout;
}

async function send(requests: readonly ApiRequest[]): Promise<void> {
  const server = openKubeconfig(kubeconfig);
  const headers = { 'content-type': 'application/json' };
  for (const { method, url, body } of requests) {
    const response = await server.send({ method, url, headers, body: JSON.stringify(body) });
    if (response.code >= 300) throw new Error(`${method} ${url}: ${response.body}`);
  }
}
