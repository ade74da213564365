import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { ApiError, type Client, type Lease } from 'course/kit';

export type LeaseClient = Pick<Client, 'get' | 'create' | 'update'>;

/** Returns the reason why the client can't be used here, or undefined if it can. */
export function findMissingCurl(): string | undefined {
  return spawnSync('curl', ['--version']).status === 0
    ? undefined
    : 'curl is missing. Run scripts/install-programs.sh.';
}

/** Connects to a KubeApiserver. The kit's Client is synchronous, so each request runs curl. */
export function createLeaseClient(kubeconfig: string): LeaseClient {
  const { clusters, users } = JSON.parse(readFileSync(kubeconfig, 'utf8'));
  const { server, 'certificate-authority': authority } = clusters[0].cluster;

  function send(method: string, path: string, lease?: Lease): Lease {
    const args = [
      ['--disable', '--silent', '--show-error', '--max-time', '120', '--cacert', authority],
      ['--header', `Authorization: Bearer ${users[0].user.token}`],
      lease ? ['--header', 'Content-Type: application/json', '--data', JSON.stringify(lease)] : [],
      ['--request', method, `${server}/apis/coordination.k8s.io/v1/namespaces/${path}`],
    ].flat();
    const body = JSON.parse(
      execFileSync('curl', args, { encoding: 'utf8', env: { PATH: process.env.PATH } }),
    );
    if (body.kind === 'Status') throw new ApiError(body);
    return body;
  }

  return {
    get: (_: string, namespace: string, name: string) => send('GET', `${namespace}/leases/${name}`),
    create: (_: string, lease: Lease) => send('POST', `${lease.metadata?.namespace}/leases`, lease),
    update: (_: string, lease: Lease) =>
      send('PUT', `${lease.metadata?.namespace}/leases/${lease.metadata?.name}`, lease),
  } as LeaseClient;
}
