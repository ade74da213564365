import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunningCluster } from '../daemon/running-cluster.ts';
import type { Certificates } from '../servers/certificates/certificates.ts';

export interface ApiserverOptions {
  /** The directory for its keys. */
  readonly folder: string;
  readonly port: number;
  readonly certificates: Certificates;
  readonly cluster: Pick<RunningCluster, 'etcd' | 'etcdFiles'>;
}

/** Writes the keys for a real kube-apiserver and returns its command-line arguments. */
export function prepareApiserver(options: ApiserverOptions): string[] {
  const flags = {
    ...getEtcdFlags(options.cluster),
    ...writeKeys(options),
    'bind-address': '127.0.0.1',
    'secure-port': options.port,
    // A loopback address is only accepted if it isn't published as an endpoint.
    'advertise-address': '127.0.0.1',
    'endpoint-reconciler-type': 'none',
    'anonymous-auth': false,
    'authorization-mode': 'RBAC',
    profiling: false,
    'service-cluster-ip-range': '10.96.0.0/16',
    'service-account-issuer': 'https://kubernetes.default.svc',
  };
  return Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
}

function getEtcdFlags({ etcd, etcdFiles }: ApiserverOptions['cluster']) {
  return {
    'etcd-servers': etcd.join(','),
    'etcd-cafile': etcdFiles.authority,
    'etcd-certfile': etcdFiles.client.certificate,
    'etcd-keyfile': etcdFiles.client.key,
    'etcd-prefix': '/real',
    // Both apiservers share one etcd, and the course's cluster already compacts it.
    'etcd-compaction-interval': 0,
  };
}

function writeKeys({ folder, certificates }: ApiserverOptions) {
  const { authority, server, serviceAccounts } = certificates;
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const write = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text, { mode: 0o600 });
    return join(folder, name);
  };
  return {
    'client-ca-file': write('ca.crt', authority),
    'tls-cert-file': write('server.crt', server.certificate),
    'tls-private-key-file': write('server.key', server.key),
    'service-account-key-file': write('accounts.pub', serviceAccounts.publicKey),
    'service-account-signing-key-file': write('accounts.key', serviceAccounts.privateKey),
  };
}
