import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { findFreePorts } from '../../cluster/servers/etcd/testing/real-etcd.ts';
import { openRealServer } from './real-server.ts';
import type { Server } from './server.ts';

const binary = process.env.KUBE_APISERVER || 'kube-apiserver';

/** Other versions have different messages. Keep in sync with scripts/install-programs.sh. */
const recordedVersion = 'v1.34.3';

const startupTimeoutMs = 240_000;

/** Returns the reason why the real apiserver can't be started here, or undefined if it can. */
export function findMissingProgram(): string | undefined {
  const advice = 'Run scripts/install-programs.sh on a machine with micromamba';
  if (spawnSync('etcd', ['--version']).status !== 0) return `etcd is missing. ${advice}.`;
  const { stdout } = spawnSync(binary, ['--version'], { encoding: 'utf8' });
  if (stdout?.includes(recordedVersion)) return undefined;
  const problem = stdout ? `is ${stdout.trim()}, and not ${recordedVersion}` : 'is missing';
  return `${binary} ${problem}. ${advice}, or set KUBE_APISERVER to the program.`;
}

/** Runs a real kube-apiserver and etcd on free ports of 127.0.0.1, without controllers or nodes. */
export class KubeApiserver {
  readonly #folder = mkdtempSync(join(tmpdir(), 'kube-apiserver-'));
  readonly #token = randomUUID();
  readonly #processes: ChildProcess[] = [];
  #port = 0;
  #flags: Flags = {};

  /** Starts both and resolves once the apiserver is ready. Call `close` even if this throws. */
  async start(): Promise<Server> {
    const missing = findMissingProgram();
    if (missing) throw new Error(missing);
    const [port = 0, ...others] = await findFreePorts(3);
    const [client = '', peer = ''] = others.map((each) => `http://127.0.0.1:${each}`);
    this.#spawn('etcd', this.#etcdFlags(client, peer));
    this.#port = port;
    this.#flags = this.#apiserverFlags(port, client);
    return this.resume();
  }

  /** Kills the apiserver and leaves etcd running. */
  async pause(): Promise<void> {
    const apiserver = this.#processes.pop()!;
    apiserver.kill('SIGKILL');
    await once(apiserver, 'exit');
  }

  /** Writes an admin kubeconfig and returns its path. */
  writeKubeconfig(name = 'kubeconfig'): string {
    const server = `https://127.0.0.1:${this.#port}`;
    const authority = join(this.#folder, 'apiserver.crt');
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'real',
      contexts: [{ name: 'real', context: { cluster: 'real', user: 'you' } }],
      clusters: [{ name: 'real', cluster: { server, 'certificate-authority': authority } }],
      users: [{ name: 'you', user: { token: this.#token } }],
    };
    return this.#write(name, JSON.stringify(config));
  }

  /** Starts these controllers of the real kube-controller-manager, which `close` also stops. */
  startControllers(controllers: readonly string[]): void {
    this.startComponent('kube-controller-manager', { controllers: controllers.join() });
  }

  /** Starts a program of the control plane, such as kube-scheduler, which `close` also stops. */
  startComponent(program: string, flags: Flags = {}): void {
    this.#spawn(program, {
      ...flags,
      kubeconfig: this.writeKubeconfig(`kubeconfig-${this.#processes.length}`),
      'leader-elect': false,
      'secure-port': 0,
    });
  }

  /** Starts the apiserver again after `pause`, and resolves once it's ready. */
  async resume(): Promise<Server> {
    this.#spawn(binary, this.#flags);
    for (
      const deadline = Date.now() + startupTimeoutMs;
      Date.now() < deadline;
      await setTimeout(250)
    ) {
      if (this.#processes.some(hasExited)) break;
      const server = await this.#openIfReady(this.#port).catch(() => undefined);
      if (server) return server;
    }
    const log = readFileSync(join(this.#folder, 'log'), 'utf8').slice(-2000);
    throw new Error(`${binary} did not become ready. Its log ends with:\n${log}`);
  }

  async close(): Promise<void> {
    const running = this.#processes.filter((each) => !hasExited(each));
    const exits = running.map((each) => once(each, 'exit'));
    for (const each of running) each.kill('SIGKILL');
    await Promise.all(exits);
    rmSync(this.#folder, { recursive: true });
  }

  async #openIfReady(port: number): Promise<Server | undefined> {
    const ca = readFileSync(join(this.#folder, 'apiserver.crt'), 'utf8');
    const server = openRealServer(port, ca, this.#token);
    const { code } = await server.send({ method: 'GET', url: '/readyz', headers: {}, body: '' });
    return code === 200 ? server : undefined;
  }

  #spawn(command: string, flags: Flags): void {
    const log = openSync(join(this.#folder, 'log'), 'a');
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    // Drop the user's environment, which could point to a proxy or another etcd.
    const env = { PATH: process.env.PATH };
    this.#processes.push(spawn(command, args, { env, stdio: ['ignore', log, log] }));
    closeSync(log);
  }

  #write(name: string, text: string): string {
    writeFileSync(join(this.#folder, name), text);
    return join(this.#folder, name);
  }

  #etcdFlags(client: string, peer: string): Flags {
    return {
      'data-dir': join(this.#folder, 'etcd'),
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': `default=${peer}`,
    };
  }

  #apiserverFlags(port: number, etcd: string): Flags {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = this.#write(
      'accounts.key',
      `${privateKey.export({ type: 'pkcs1', format: 'pem' })}`,
    );
    return {
      'etcd-servers': etcd,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'secure-port': port,
      'endpoint-reconciler-type': 'none',
      'cert-dir': this.#folder,
      'token-auth-file': this.#write('tokens.csv', `${this.#token},you,you,system:masters\n`),
      'authorization-mode': 'Node,RBAC',
      'service-cluster-ip-range': '10.96.0.0/16',
      'service-account-issuer': 'https://kubernetes.default.svc',
      'service-account-key-file': key,
      'service-account-signing-key-file': key,
      'allow-privileged': true,
    };
  }
}

type Flags = Readonly<Record<string, string | number | boolean>>;

function hasExited({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null;
}
