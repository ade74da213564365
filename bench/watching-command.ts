import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { Cgroup } from '../test/support/cgroup.ts';
import { readNextChunk } from '../test/support/read-next-chunk.ts';
import { reportWaitingFor } from './report-waiting-for.ts';

/** A command that uses less CPU time than this between two polls counts as idle. */
const idleCpuSeconds = 0.002;
const pollIntervalMs = 200;

/**
 * A watch-mode command that regrades a file on every save. It runs in its own cgroup, so its CPU
 * time can be measured.
 */
export class WatchingCommand {
  private output = '';
  private readonly child: ChildProcess;

  constructor(
    private readonly group: Cgroup,
    /** The output that marks the end of a grading. */
    private readonly verdictMarker: string,
    [program, ...args]: readonly string[],
    env = process.env,
  ) {
    const stdio = ['pipe', 'pipe', 'ignore'] as const;
    this.child = spawn(...group.wrapCommand(program!, args), { env, stdio: [...stdio] });
    this.child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      this.output += text;
    });
  }

  /**
   * Waits for the verdict and for any follow-up work, such as starting a sandbox for the next
   * grading.
   */
  async settle(): Promise<void> {
    await this.awaitVerdict();
    for (
      let last = -1;
      this.group.cpuSeconds() - last > idleCpuSeconds;
      await pause(pollIntervalMs)
    )
      last = this.group.cpuSeconds();
  }

  /**
   * Appends a change to the file and returns the CPU seconds used until the command is idle again.
   */
  async measureSave(file: string): Promise<number> {
    const before = this.group.cpuSeconds();
    this.output = '';
    appendFileSync(file, '// saved\n');
    await this.settle();
    return this.group.cpuSeconds() - before;
  }

  /**
   * Overwrites the file and returns the CPU seconds used until the first verdict, which may be an
   * early, partial one.
   */
  async measureFirstVerdict(file: string, text: string): Promise<number> {
    const before = this.group.cpuSeconds();
    this.output = '';
    writeFileSync(file, text);
    await this.awaitVerdict();
    const seconds = this.group.cpuSeconds() - before;
    await this.settle();
    return seconds;
  }

  private async awaitVerdict(): Promise<void> {
    reportWaitingFor(`"${this.verdictMarker}" from a command in watch mode`);
    while (!this.output.includes(this.verdictMarker)) await readNextChunk(this.child.stdout!);
  }
}
