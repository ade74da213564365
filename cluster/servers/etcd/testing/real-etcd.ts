import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EtcdCertificates } from '../../certificates/etcd-certificates.ts';

/** Returns true if `etcd` and `etcdctl` are installed. */
export function hasRealEtcd(): boolean {
  return ['etcd', 'etcdctl'].every((program) => spawnSync(program, ['--help']).status === 0);
}

/** A real three-member etcd on free ports of 127.0.0.1. */
export class RealEtcd {
  readonly endpoints: readonly string[];
  readonly #folder = mkdtempSync(join(tmpdir(), 'real-etcd-'));
  readonly #members: readonly ChildProcess[];

  /** With `files`, it uses TLS and requires a client certificate. */
  static async start(files?: EtcdCertificates): Promise<RealEtcd> {
    return new RealEtcd(await findFreePorts(6), files);
  }

  private constructor(ports: readonly number[], files?: EtcdCertificates) {
    const urls = ports.map((port, i) => `http${files && i < 3 ? 's' : ''}://127.0.0.1:${port}`);
    this.endpoints = urls.slice(0, 3);
    const cluster = [1, 2, 3].map((id) => `etcd-${id}=${urls[id + 2]}`).join(',');
    this.#members = [1, 2, 3].map((id) =>
      spawn('etcd', [
        '--name',
        `etcd-${id}`,
        '--data-dir',
        join(this.#folder, String(id)),
        '--listen-client-urls',
        urls[id - 1]!,
        '--advertise-client-urls',
        urls[id - 1]!,
        '--listen-peer-urls',
        urls[id + 2]!,
        '--initial-advertise-peer-urls',
        urls[id + 2]!,
        '--initial-cluster',
        cluster,
        // A leader that stalls briefly must not lose its leadership.
        '--election-timeout',
        '5000',
        '--logger',
        'zap',
        '--log-level',
        'error',
        ...(files ? tlsOptions(files) : []),
      ]),
    );
  }

  async close(): Promise<void> {
    const exits = this.#members.map(
      (member) => new Promise((resolve) => member.once('exit', resolve)),
    );
    for (const member of this.#members) member.kill('SIGKILL');
    await Promise.all(exits);
    rmSync(this.#folder, { recursive: true });
  }
}

function tlsOptions({ authority, server }: EtcdCertificates): string[] {
  return [
    '--client-cert-auth',
    '--trusted-ca-file',
    authority,
    '--cert-file',
    server.certificate,
    '--key-file',
    server.key,
  ];
}

/**
 * Finds free ports in ascending order, so that output sorted by address is also in member order.
 * They're below the ephemeral range, so no other process gets one by chance before it's used.
 */
export async function findFreePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let port = randomInt(10_000, 18_000); ports.length < count; port++) {
    if (await isFree(port)) ports.push(port);
  }
  return ports;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
