// Runs inside the node's namespace, where the test itself can't connect. With the path of
// kube-proxy, starts it and an apiserver. Without, sends the requests on stdin to that apiserver.
import { spawn } from 'node:child_process';
import { copyFileSync, openSync } from 'node:fs';
import { json } from 'node:stream/consumers';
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
  spawn(binary, flags, { env: { PATH: process.env.PATH }, stdio: ['ignore', log, log] });
  console.log('open');
}

async function send(requests: readonly ApiRequest[]): Promise<void> {
  const server = openKubeconfig(kubeconfig);
  const headers = { 'content-type': 'application/json' };
  for (const { method, url, body } of requests) {
    const response = await server.send({ method, url, headers, body: JSON.stringify(body) });
    if (response.code >= 300) throw new Error(`${method} ${url}: ${response.body}`);
  }
}
