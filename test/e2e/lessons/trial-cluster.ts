import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { planAddresses } from '../../../cluster/kubernetes/live/addresses.ts';
import type { TryStep } from '../../../content/lesson.ts';
import { reserveNetwork } from '../../support/own-network.ts';
import { course, TypedCommand, type User } from './typed-command.ts';

/** A reader waits, too, until Pods run, until an autoscaler has new numbers, or 50 seconds for a lost node. */
const patienceMs = 120_000;
const pauseMs = 500;
/** Where lessons reach Ingresses and names, and how the addresses of Services and Pods begin. */
const usualDoors = [':8880', '@127.0.0.1 -p 8053', ...listPrefixes(0)];
const nobody = 65534;
const forbidden = '#!/bin/sh\necho "bwrap: setting up uid map: Permission denied" >&2\nexit 1\n';

/** A new cluster as a reader has it, for the commands of one lesson. */
export class TrialCluster {
  readonly #home = mkdtempSync(join(tmpdir(), 'course-try-'));
  readonly #left: TypedCommand[] = [];
  /** Those that were the last of their fence, and go on until the lesson ends. */
  readonly #lasting: TypedCommand[] = [];
  readonly #environment: NodeJS.ProcessEnv;
  /** Another cluster of this computer can have the doors that the lessons name. */
  readonly #ownDoors: readonly string[];

  readonly #user: User;

  /** Without `walls`, bubblewrap is forbidden as on Ubuntu, and the reader is an ordinary user, also if root runs the test. */
  constructor(kubectl: string, walls = true) {
    const programs = join(this.#home, 'programs');
    mkdirSync(programs);
    this.#user = walls || process.getuid!() !== 0 ? {} : { uid: nobody, gid: nobody };
    const network = reserveNetwork(join(this.#home, '.local', 'state'));
    if (this.#user.uid) execFileSync('chown', ['-R', `${nobody}:${nobody}`, this.#home]);
    // Another user cannot follow a link into root's home.
    (this.#user.uid ? copyFileSync : symlinkSync)(kubectl, join(programs, 'kubectl'));
    if (!walls) writeFileSync(join(programs, 'bwrap'), forbidden, { mode: 0o755 });
    const PATH = `${programs}${delimiter}${process.env.PATH}`;
    this.#environment = { PATH, HOME: this.#home, KUBECACHEDIR: join(this.#home, 'cache') };
    this.#course('init', 'my-cluster');
    const told = this.#course('cluster', 'up');
    this.#ownDoors = [
      /shop\.localhost(:\d+)/.exec(told)![1]!,
      /@[\d.]+( -p \d+)?/.exec(told)![0],
      ...listPrefixes(network),
    ];
    for (const [line, name] of this.#course('cluster', 'env').matchAll(/^export (\w+)=.*/gm))
      this.#environment[name!] = this.#valueAfter(line, name!);
  }

  /** Types the commands of one fence, one after the other. Says which line was not shown; null when all were. */
  async type(steps: readonly TryStep[]): Promise<string | null> {
    for (const step of steps.map((each) => this.#atOwnDoor(each))) {
      const exported = /^export (\w+)=/.exec(step.command)?.[1];
      if (exported) this.#environment[exported] = this.#valueAfter(step.command, exported);
      const missing = exported ? null : await this.#typeUntilShown(step);
      if (missing !== null) return missing;
    }
    const lasting = steps.at(-1)?.command.endsWith('&') ? this.#left.pop() : undefined;
    if (lasting) this.#lasting.push(lasting);
    for (const running of this.#left.splice(0)) {
      const missing = await running.waitFor();
      running.end();
      if (missing !== null) return missing;
    }
    return lasting ? lasting.waitFor() : null;
  }

  close(): void {
    for (const running of [...this.#left, ...this.#lasting]) running.end();
    // A lesson can have made a second workspace.
    for (const name of readdirSync(this.#home)) {
      const workspace = join(this.#home, name);
      if (existsSync(join(workspace, '.course')))
        this.#course('cluster', 'down', '--delete', '--workspace', workspace);
    }
    rmSync(this.#home, { recursive: true, force: true });
  }

  /** As a reader does it who has looked into `cluster status`. */
  #atOwnDoor({ command, shows }: TryStep): TryStep {
    const mend = (text: string) =>
      usualDoors.reduce((mended, door, i) => mended.replaceAll(door, this.#ownDoors[i]!), text);
    return { command: mend(command), shows: shows.map(mend) };
  }

  #start(step: TryStep): TypedCommand {
    return new TypedCommand(step, this.workspace, this.#environment, patienceMs, this.#user);
  }

  /** Readers see that a watch runs before they type the next command. etcdctl does not show that, so its watch gets a revision. */
  async #leaveRunning({ command, shows }: TryStep): Promise<null> {
    const isSilent = /^etcdctl watch (?!.*--rev)/.test(command);
    const typed = isSilent
      ? command.replace('watch', `watch --rev=${this.#nextRevision()}`)
      : command;
    const running = this.#start({ command: typed, shows });
    this.#left.push(running);
    if (!isSilent) await running.waitForOutput();
    return null;
  }

  #nextRevision(): number {
    const answer = this.#valueAfter('answer=$(etcdctl get any -w json)', 'answer');
    return JSON.parse(answer).header.revision + 1;
  }

  /** A command that ends is typed again while it does not show its lines, if it only reads. One with `&` at its end goes on. */
  async #typeUntilShown(step: TryStep): Promise<string | null> {
    if (step.command.endsWith('&')) return this.#leaveRunning(step);
    const ends = Date.now() + patienceMs;
    for (;;) {
      const running = this.#start(step);
      const missing = await running.waitFor();
      running.end();
      if (missing === null || !onlyReads(step.command) || Date.now() > ends) return missing;
      await sleep(pauseMs);
    }
  }

  /** What a reader exports holds for all later commands. */
  #valueAfter(command: string, variable: string): string {
    const options = {
      ...this.#user,
      cwd: this.workspace,
      env: this.#environment,
      encoding: 'utf8',
    } as const;
    return execFileSync('bash', ['--norc', '-c', `${command}; printf %s "$${variable}"`], options);
  }

  /** Where the reader types. */
  get workspace(): string {
    const made = join(this.#home, 'my-cluster');
    return existsSync(made) ? made : this.#home;
  }

  #course(...args: string[]): string {
    const options = {
      ...this.#user,
      cwd: this.workspace,
      env: this.#environment,
      encoding: 'utf8',
    } as const;
    return execFileSync(process.execPath, [course, ...args], options);
  }
}

/** `127.96.` and `127.244.` in the first network. */
function listPrefixes(network: number): string[] {
  const { services, pods } = planAddresses(network);
  return [services, pods].map((range) => range.replace('0.0/16', ''));
}

function onlyReads(command: string): boolean {
  return /^(?:kubectl (?:get|describe|logs|top|events|exec \S+ -- curl)|etcdctl (?:get|endpoint|member)|curl|dig|npx course cluster (?:get|logs)) /.test(
    command,
  );
}
