// Runs a Pod with runc, in place of the kubelet and containerd. It only supports the fields that
// the behaviors use.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Container, PodSpec } from 'course/kit';
import { execa } from 'execa';
import { type Exit, type StartedPod, sh, timeoutMs, wrapInTerminal } from './behavior.ts';
import { images } from './images.ts';
import { buildRuntimeConfig, type Sandbox } from './runtime-config.ts';

const pollMs = 50;

export class RuncPod implements StartedPod {
  readonly #folder = mkdtempSync(join(tmpdir(), 'runc-'));
  readonly #exits = new Map<string, Promise<Exit>>();
  readonly #name: string;
  readonly #spec: PodSpec;
  readonly #layer: Buffer;

  constructor(name: string, spec: PodSpec, layer: Buffer) {
    this.#name = name;
    this.#spec = spec;
    this.#layer = layer;
  }

  async start(): Promise<this> {
    const { initContainers = [], containers, shareProcessNamespace } = this.#spec;
    writeFileSync(join(this.#folder, 'hosts'), '127.0.0.1 localhost\n');
    writeFileSync(join(this.#folder, 'hostname'), `${this.#hostname}\n`);
    await this.#startContainer({ name: 'pause', image: 'plain:1', command: ['/bin/pause'] }, {});
    const namespaces = this.#findNamespaces(shareProcessNamespace ? 'pause' : undefined);
    for (const container of initContainers) {
      await this.#startContainer(container, namespaces);
      await this.#exits.get(container.name);
    }
    for (const container of containers) await this.#startContainer(container, namespaces);
    return this;
  }

  async waitForExit(): Promise<Exit> {
    const exit = this.#exits.get('main')!;
    await this.#enforceLiveness(exit);
    return exit;
  }

  buildExecCommand(script: string, { tty } = { tty: false }): string[] {
    return this.#buildCommand('exec', `--tty=${tty}`, this.#getId('main'), ...sh(script));
  }

  async debug(script: string): Promise<Exit> {
    const container = { name: 'debugger', image: 'plain:1', command: sh(script) };
    await this.#startContainer(container, this.#findNamespaces('main'));
    return this.#exits.get(container.name)!;
  }

  async remove(): Promise<void> {
    for (const [name, exit] of [...this.#exits].reverse()) {
      await this.#runc('delete', '--force', this.#getId(name));
      await exit;
    }
    rmSync(this.#folder, { recursive: true });
  }

  get #hostname(): string {
    return this.#spec.hostname ?? this.#name;
  }

  /** Returns once the container has started and its postStart hook has run, or it has exited. */
  async #startContainer(container: Container, namespaces: Sandbox['namespaces']): Promise<void> {
    const { name, lifecycle } = container;
    const bundle = this.#createFolder(name);
    await execa('tar', ['-xC', this.#createFolder(`${name}/rootfs`)], { input: this.#layer });
    const sandbox = { hostname: this.#hostname, namespaces, binds: this.#createBinds(container) };
    const config = buildRuntimeConfig(container, sandbox);
    writeFileSync(join(bundle, 'config.json'), JSON.stringify(config));
    const exit = this.#run(container, bundle);
    this.#exits.set(name, exit);
    while (!existsSync(this.#getPidFile(name))) {
      if (await hasExited(exit, pollMs)) return;
    }
    await this.#execAction(name, lifecycle?.postStart);
  }

  async #run({ name, tty }: Container, bundle: string): Promise<Exit> {
    const options = ['--bundle', bundle, '--pid-file', this.#getPidFile(name)];
    const command = this.#buildCommand('run', ...options, this.#getId(name));
    const [program, ...args] = tty ? wrapInTerminal(command) : command;
    const { all, exitCode } = await execa(program!, args, {
      stdin: tty ? 'pipe' : 'ignore',
      all: true,
      reject: false,
      timeout: timeoutMs,
    });
    return { output: all, exitCode, isStartError: all.includes('unable to start container') };
  }

  /** Stops the first container as soon as its liveness probe fails, if it has one. */
  async #enforceLiveness(exit: Promise<Exit>): Promise<void> {
    const { image, livenessProbe, lifecycle } = this.#spec.containers[0]!;
    if (!livenessProbe) return;
    while (await this.#execAction('main', livenessProbe)) await delay(pollMs);
    await this.#execAction('main', lifecycle?.preStop);
    const id = this.#getId('main');
    await this.#runc('kill', id, toRuncSignal(images[image!]!.StopSignal ?? 'SIGTERM'));
    const graceMs = this.#spec.terminationGracePeriodSeconds! * 1000;
    if (!(await hasExited(exit, graceMs))) await this.#runc('kill', id, 'KILL');
  }

  /** Runs a hook or a probe, and returns whether it succeeded. */
  async #execAction(name: string, action: Container['livenessProbe']): Promise<boolean> {
    return !action || this.#runc('exec', this.#getId(name), ...action.exec!.command!);
  }

  #createBinds({ name, image, volumeMounts = [] }: Container): Sandbox['binds'] {
    const binds: Record<string, string> = {
      '/etc/hosts': join(this.#folder, 'hosts'),
      '/etc/hostname': join(this.#folder, 'hostname'),
    };
    // containerd mounts one tmpfs on the host for each Pod. A directory needs no unmounting.
    if (this.#spec.initContainers) binds['/dev/shm'] = this.#createFolder('shm');
    for (const path of Object.keys(images[image!]!.Volumes ?? {})) {
      binds[path] = this.#createFolder(`${name}/volumes${path}`);
    }
    for (const mount of volumeMounts) {
      binds[mount.mountPath] = this.#createFolder(`volumes/${mount.name}`);
    }
    return binds;
  }

  /** Returns the namespaces that a Pod's containers share, and this container's PID namespace. */
  #findNamespaces(pidOwner: string | undefined): Sandbox['namespaces'] {
    const find = (name: string, type: string) =>
      `/proc/${readFileSync(this.#getPidFile(name), 'utf8')}/ns/${type}`;
    return {
      network: find('pause', 'net'),
      ipc: find('pause', 'ipc'),
      uts: find('pause', 'uts'),
      ...(pidOwner && { pid: find(pidOwner, 'pid') }),
    };
  }

  #createFolder(path: string): string {
    mkdirSync(join(this.#folder, path), { recursive: true, mode: 0o755 });
    return join(this.#folder, path);
  }

  #getPidFile(name: string): string {
    return join(this.#folder, name, 'pid');
  }

  /** The id names the container's cgroup, so it must be unique on this machine. */
  #getId(name: string): string {
    return `${basename(this.#folder)}-${name}`;
  }

  #buildCommand(...args: string[]): string[] {
    return ['runc', '--root', join(this.#folder, 'state'), ...args];
  }

  /** Returns whether the command succeeded. */
  async #runc(...args: string[]): Promise<boolean> {
    const [program, ...rest] = this.#buildCommand(...args);
    return !(await execa(program!, rest, { stdio: 'ignore', reject: false })).failed;
  }
}

function hasExited(exit: Promise<Exit>, withinMs: number): Promise<boolean> {
  return Promise.race([exit.then(() => true), delay(withinMs, false, { ref: false })]);
}

/** runc only knows the real-time signals by number. */
function toRuncSignal(name: string): string {
  const firstRealTimeSignal = 34;
  const offset = /^SIGRTMIN\+(\d+)$/.exec(name)?.[1];
  return offset ? String(firstRealTimeSignal + Number(offset)) : name;
}
