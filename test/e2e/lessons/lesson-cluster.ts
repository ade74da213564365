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
import { createCleanEnvironment } from '../../support/clean-environment.ts';
import { reserveNetwork } from '../../support/own-network.ts';
import { cliPath, LessonCommand, type User } from './lesson-command.ts';

/**
 * Long enough for what a reader also waits for: Pods starting, new autoscaler metrics, or the 50
 * seconds until a node counts as lost.
 */
const timeoutMs = 120_000;
// Each retry starts a process, so the delay grows during a long wait.
const minRetryDelayMs = 500;
const maxRetryDelayMs = 3000;
/**
 * The addresses that lessons use: the Ingress port, the DNS server, and the Service and Pod IP
 * prefixes.
 */
const defaultAddresses = [':8880', '@127.0.0.1 -p 8053', ...listPrefixes(0)];
const nobodyId = 65534;
const blockedBwrapScript =
  '#!/bin/sh\necho "bwrap: setting up uid map: Permission denied" >&2\nexit 1\n';

/**
 * A fresh cluster, set up like a reader's, for checking that a lesson's commands print what the
 * lesson says. Each step is a shell command plus the output lines that it `shows`.
 */
export class LessonCluster {
  readonly #home = mkdtempSync(join(tmpdir(), 'course-try-'));
  readonly #background: LessonCommand[] = [];
  /** Background commands that came last in their code block. They run until the lesson ends. */
  readonly #longRunning: LessonCommand[] = [];
  readonly #environment: NodeJS.ProcessEnv;
  /** The variables that the current lesson has exported. */
  #exports: NodeJS.ProcessEnv = {};
  /**
   * This cluster's equivalents of `defaultAddresses`, which another cluster on this machine may be
   * using.
   */
  readonly #addresses: readonly string[];

  readonly #user: User;

  /**
   * If `useBubblewrap` is false, bubblewrap is blocked as it is on Ubuntu, and commands run as an
   * unprivileged user even if the test runs as root. The reader then agrees to run unisolated
   * commands, unless `agrees` is false. `dropsRoot` selects that user with bubblewrap too.
   */
  constructor(
    kubectl: string,
    useBubblewrap = true,
    agrees = !useBubblewrap,
    dropsRoot = !useBubblewrap,
  ) {
    const binDir = join(this.#home, 'programs');
    mkdirSync(binDir);
    this.#user = !dropsRoot || process.getuid!() !== 0 ? {} : { uid: nobodyId, gid: nobodyId };
    const network = reserveNetwork(join(this.#home, '.local', 'state'));
    if (this.#user.uid) execFileSync('chown', ['-R', `${nobodyId}:${nobodyId}`, this.#home]);
    // Another user can't follow a symlink into root's home directory.
    (this.#user.uid ? copyFileSync : symlinkSync)(kubectl, join(binDir, 'kubectl'));
    if (!useBubblewrap) writeFileSync(join(binDir, 'bwrap'), blockedBwrapScript, { mode: 0o755 });
    const PATH = `${binDir}${delimiter}${process.env.PATH}`;
    this.#environment = createCleanEnvironment({
      PATH,
      HOME: this.#home,
      KUBECACHEDIR: join(this.#home, 'cache'),
    });
    this.#runCourse('init', 'my-cluster');
    const upOutput = this.#runCourse('cluster', 'up', ...(agrees ? ['--allow-unisolated'] : []));
    this.#addresses = [
      /shop\.localhost(:\d+)/.exec(upOutput)![1]!,
      /@[\d.]+( -p \d+)?/.exec(upOutput)![0],
      ...listPrefixes(network),
    ];
    for (const [line, name] of this.#runCourse('cluster', 'env').matchAll(/^export (\w+)=.*/gm))
      this.#environment[name!] = this.#readVariableAfter(line, name!);
  }

  /**
   * Runs the commands of one code block in order. Returns a description of the first missing output
   * line, or null if all appeared.
   */
  async runSteps(steps: readonly TryStep[]): Promise<string | null> {
    for (const step of steps.map((each) => this.#substituteAddresses(each))) {
      const exported = /^export (\w+)=/.exec(step.command)?.[1];
      if (exported) this.#exports[exported] = this.#readVariableAfter(step.command, exported);
      const missing = exported ? null : await this.#runUntilOutputMatches(step);
      if (missing !== null) return missing;
    }
    const longRunning = steps.at(-1)?.command.endsWith('&') ? this.#background.pop() : undefined;
    if (longRunning) this.#longRunning.push(longRunning);
    for (const running of this.#background.splice(0)) {
      const missing = await running.waitForExpectedOutput();
      running.kill();
      if (missing !== null) return missing;
    }
    return longRunning ? longRunning.waitForExpectedOutput() : null;
  }

  /**
   * Removes what a lesson leaves behind, so that the next one's expected output can't match it.
   * Returns the same as `runSteps`.
   */
  reset(): Promise<string | null> {
    this.#killCommands();
    this.#exports = {};
    const kinds = 'hpa,deployments,replicasets,services,pods,events';
    const selector = '--field-selector metadata.name!=kubernetes';
    return this.runSteps([
      { command: `kubectl delete ${kinds} ${selector} --now --wait=false`, shows: [] },
      { command: 'kubectl get pods --all-namespaces', shows: ['No resources found'] },
    ]);
  }

  close(): void {
    this.#killCommands();
    // A lesson may have created a second workspace.
    for (const name of readdirSync(this.#home)) {
      const workspace = join(this.#home, name);
      if (existsSync(join(workspace, '.course')))
        this.#runCourse('cluster', 'down', '--delete', '--workspace', workspace);
    }
    rmSync(this.#home, { recursive: true, force: true });
  }

  #killCommands(): void {
    for (const running of [...this.#background.splice(0), ...this.#longRunning.splice(0)])
      running.kill();
  }

  /** Substitutes this cluster's addresses, as a reader would after checking `cluster status`. */
  #substituteAddresses({ command, shows }: TryStep): TryStep {
    const substitute = (text: string) =>
      defaultAddresses.reduce(
        (result, address, i) => result.replaceAll(address, this.#addresses[i]!),
        text,
      );
    return { command: substitute(command), shows: shows.map(substitute) };
  }

  #start(step: TryStep): LessonCommand {
    const env = { ...this.#environment, ...this.#exports };
    return new LessonCommand(step, this.workspace, env, timeoutMs, this.#user);
  }

  /**
   * Starts a background command and waits for its first output, as a reader would. `etcdctl watch`
   * prints nothing at startup, so it gets an explicit revision instead.
   */
  async #startInBackground({ command, shows }: TryStep): Promise<null> {
    const isSilent = /^etcdctl watch (?!.*--rev)/.test(command);
    const commandLine = isSilent
      ? command.replace('watch', `watch --rev=${this.#nextRevision()}`)
      : command;
    const running = this.#start({ command: commandLine, shows });
    this.#background.push(running);
    if (!isSilent) await running.waitForAnyOutput();
    return null;
  }

  #nextRevision(): number {
    const response = this.#readVariableAfter('answer=$(etcdctl get any -w json)', 'answer');
    return JSON.parse(response).header.revision + 1;
  }

  /**
   * Runs a step, retrying a read-only command until the expected output appears. A command ending
   * in `&` runs in the background.
   */
  async #runUntilOutputMatches(step: TryStep): Promise<string | null> {
    if (step.command.endsWith('&')) return this.#startInBackground(step);
    const deadline = Date.now() + timeoutMs;
    for (let delayMs = minRetryDelayMs; ; delayMs = Math.min(delayMs * 1.5, maxRetryDelayMs)) {
      const running = this.#start(step);
      const missing = await running.waitForExpectedOutput();
      running.kill();
      if (missing === null || !isReadOnly(step.command) || Date.now() > deadline) return missing;
      await sleep(delayMs);
    }
  }

  /**
   * Runs a command and returns a shell variable's value afterward, so that exports can carry over
   * to later commands.
   */
  #readVariableAfter(command: string, variable: string): string {
    const options = {
      ...this.#user,
      cwd: this.workspace,
      env: { ...this.#environment, ...this.#exports },
      encoding: 'utf8',
    } as const;
    return execFileSync('bash', ['--norc', '-c', `${command}; printf %s "$${variable}"`], options);
  }

  /** The working directory for commands. */
  get workspace(): string {
    const path = join(this.#home, 'my-cluster');
    return existsSync(path) ? path : this.#home;
  }

  #runCourse(...args: string[]): string {
    const options = {
      ...this.#user,
      cwd: this.workspace,
      env: this.#environment,
      encoding: 'utf8',
    } as const;
    return execFileSync(process.execPath, [cliPath, ...args], options);
  }
}

/**
 * Returns the Service and Pod IP prefixes of a network, such as `127.96.` and `127.244.` for the
 * first one.
 */
function listPrefixes(network: number): string[] {
  const { services, pods } = planAddresses(network);
  return [services, pods].map((range) => range.replace('0.0/16', ''));
}

function isReadOnly(command: string): boolean {
  return /^(?:kubectl (?:get|describe|logs|top|events|exec \S+ -- curl)|etcdctl (?:get|endpoint|member)|curl|dig|npx course cluster (?:get|logs)) /.test(
    command,
  );
}
