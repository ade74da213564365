import { cpSync, rmSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { vi } from 'vitest';
import { deleteThrowaway } from '../../../../../cluster/daemon/delete-cluster.ts';
import { isAbandoned, isResumable } from '../../../../../cluster/daemon/is-abandoned.ts';
import { openStageFiles } from '../../../../../cluster/daemon/stage-files.ts';
import {
  getThrowawayRoot,
  readThrowawayInfo,
  writeThrowawayInfo,
} from '../../../../../cluster/daemon/throwaway-info.ts';
import { UsageError } from '../../../../../platform/index.ts';
import { GoalManager } from '../../../launch/goal-manager.ts';
import { requireCluster } from '../../current-cluster.ts';
import { down } from '../../down.ts';
import { goal } from '../goal.ts';
import { FakeCluster, fakeGoals, learnerFiles, stalledSetup } from './fake-cluster.ts';
import { terminal } from './fake-terminal.ts';

/** Higher than any system's largest PID. */
const deadPid = 2 ** 30;
/** Enough turns of the event loop for a watcher to complete a stage and set up the next one. */
const settleTurns = 40;

/** Runs the lines of a transcript against the real commands. */
export class FakeLearner {
  readonly #own: FakeCluster;
  readonly #throwawayRoot: string;
  #watcher: Promise<void> | undefined;
  #screen: GoalManager | undefined;

  constructor(readonly workspace: string) {
    this.#own = new FakeCluster(workspace);
    this.#throwawayRoot = getThrowawayRoot(workspace);
    this.#own.start();
    Object.assign(learnerFiles, { own: [], brokenStage: undefined });
    stalledSetup.stage = undefined;
  }

  /** Returns what the line printed. */
  async run(line: string): Promise<string> {
    const [verb, ...args] = line.split(' ');
    await this.#actions[verb!]!(args).catch(reportError);
    for (let turn = 0; turn < settleTurns; turn++) await setImmediate();
    return stripVTControlCharacters(terminal.take()).replaceAll(this.workspace, 'my-cluster');
  }

  readonly #actions: Record<string, (args: string[]) => Promise<unknown>> = {
    goal: (args) => this.#runGoal(args, true),
    'piped-goal': (args) => this.#runGoal(args, false),
    'fix-and-check': (args) => {
      this.#write((index) => `fix-${index}`);
      return this.#runGoal([...args, '--check'], true);
    },
    screen: (args) => this.#openScreen(args),
    up: async () => this.#own.start(),
    down: (args) => {
      terminal.open(true, args.at(-1) === 'y');
      return down({ workspace: this.workspace, delete: args.includes('--delete') });
    },
    status: () => requireCluster({ workspace: this.workspace }),
    fix: async () => this.#write((index) => `fix-${index}`),
    pass: async (own) => Object.assign(learnerFiles, { own }),
    'break-stage': async ([number]) =>
      Object.assign(learnerFiles, { brokenStage: Number(number) - 1 }),
    wait: async ([minutes]) => vi.setSystemTime(Date.now() + Number(minutes) * 60_000),
    damage: async () => this.#write(() => 'damage'),
    'ctrl-c': () => this.#interrupt(),
    'leave-screen': () => this.#closeScreen(),
    'kill-terminal': () => this.#kill(),
    reboot: () => this.#reboot(),
  };

  /** A last word of `y` or `n` answers the command's question. */
  async #runGoal(args: string[], isTerminal: boolean): Promise<void> {
    const has = (flag: string) => args.includes(`--${flag}`);
    terminal.open(isTerminal, args.at(-1) === 'y');
    const options = {
      workspace: this.workspace,
      wait: !has('no-wait'),
      check: has('check'),
      hint: has('hint'),
      leave: has('leave'),
      solution: has('solution'),
      references: has('references'),
      restart: has('restart'),
      restartStage: has('restart-stage'),
    };
    const isWatching = terminal.whenWatching();
    const command = goal(args[0]!.startsWith('--') ? undefined : args[0], options).then(
      (code) => terminal.print(`[exit ${code}]\n`),
      reportError,
    );
    if (await Promise.race([command, isWatching])) this.#watcher = command;
  }

  /** Does what Enter does on the goal's screen, or B with `--restart-stage`. */
  async #openScreen([name, ...rest]: string[]): Promise<void> {
    const selected = fakeGoals.find((each) => each.name === name)!;
    this.#screen ??= new GoalManager(this.workspace, async () => this.#own.start());
    const screen = this.#screen;
    if (rest.includes('--restart-stage'))
      await screen.restartStage(selected, rest.includes('--references'));
    if (!(await screen.resume(selected))) {
      const losses = await screen.describeLosses(selected);
      if (losses) terminal.print(`${losses}\n`);
      if (losses && !rest.includes('y')) return;
      await screen.setUp(selected);
    }
    const checker = (await screen.open(selected))!;
    let missing = await checker.check();
    while (checker.getStage().isBusy) {
      await setImmediate();
      missing = await checker.check();
    }
    terminal.print(`[stage ${checker.getStage().index + 1}] ${missing ?? 'Reached.'}\n`);
    const { references, offer = '' } = await checker.getNotes();
    terminal.print([...references, offer].join('\n'));
  }

  async #closeScreen(): Promise<void> {
    for (const line of (await this.#screen?.close()) ?? []) terminal.print(`${line}\n`);
    this.#screen = undefined;
  }

  #write(getName: (stage: number) => string): void {
    const root = new FakeCluster(this.#throwawayRoot).isRunning
      ? this.#throwawayRoot
      : this.workspace;
    new FakeCluster(root).write(getName(openStageFiles(root).read('stage')?.index ?? 0));
  }

  async #interrupt(): Promise<void> {
    terminal.interrupt();
    await this.#watcher;
  }

  /** Ends the command and the UI, and undoes whatever they did on their way out. */
  async #endWithoutCleanUp(): Promise<void> {
    const copy = `${this.workspace}-copy`;
    const options = { recursive: true, verbatimSymlinks: true };
    cpSync(`${this.workspace}/.course`, copy, options);
    await this.#interrupt();
    await this.#closeScreen();
    terminal.take();
    rmSync(`${this.workspace}/.course`, { recursive: true });
    cpSync(copy, `${this.workspace}/.course`, options);
    rmSync(copy, { recursive: true });
    const info = readThrowawayInfo(this.#throwawayRoot);
    if (info?.owner) writeThrowawayInfo(this.#throwawayRoot, { ...info, owner: deadPid });
  }

  /** Afterwards, does what the daemon does when it notices. */
  async #kill(): Promise<void> {
    const root = this.#throwawayRoot;
    await this.#endWithoutCleanUp();
    if (!isAbandoned(root)) return;
    new FakeCluster(root).stop();
    if (!isResumable(root)) deleteThrowaway(root);
  }

  async #reboot(): Promise<void> {
    await this.#endWithoutCleanUp();
    new FakeCluster(this.#throwawayRoot).stop();
    this.#own.stop();
  }
}

function reportError(error: unknown): void {
  if (!(error instanceof UsageError)) throw error;
  terminal.print(`${error.message}\n${error.fix}\n[exit 2]\n`);
}
