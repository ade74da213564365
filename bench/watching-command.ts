import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { ProcessGroup } from './processor-time.ts';
import { nowWaitFor } from './waiting.ts';

/** Less processor time than this in a look means that a command only waits. */
const idleSeconds = 0.002;
const lookEveryMs = 200;

/** A command that judges a file again on each save, in a group of its own. */
export class WatchingCommand {
  private output = '';
  private readonly child: ChildProcess;

  constructor(
    private readonly group: ProcessGroup,
    /** What the command writes when it has judged the file. */
    private readonly judged: string,
    [program, ...args]: readonly string[],
    env = process.env,
  ) {
    const stdio = ['pipe', 'pipe', 'ignore'] as const;
    this.child = spawn(...group.enter(program!, args), { env, stdio: [...stdio] });
    this.child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      this.output += text;
    });
  }

  /** Waits for the verdict, and until all that follows it is done too, such as a new box for the next one. */
  async settle(): Promise<void> {
    await this.awaitVerdict();
    for (let last = -1; this.group.seconds() - last > idleSeconds; await pause(lookEveryMs))
      last = this.group.seconds();
  }

  /** Saves the file with a change; gives the processor time until the command only waits again. */
  async judgeSave(file: string): Promise<number> {
    const before = this.group.seconds();
    this.output = '';
    appendFileSync(file, '// saved\n');
    await this.settle();
    return this.group.seconds() - before;
  }

  /** Saves the file with this text; gives the processor time until the first verdict, which can be an early one. */
  async hearFirstOf(file: string, text: string): Promise<number> {
    const before = this.group.seconds();
    this.output = '';
    writeFileSync(file, text);
    await this.awaitVerdict();
    const seconds = this.group.seconds() - before;
    await this.settle();
    return seconds;
  }

  private async awaitVerdict(): Promise<void> {
    nowWaitFor(`"${this.judged}" from a command that watches a file`);
    while (!this.output.includes(this.judged)) await once(this.child.stdout!, 'data');
  }
}
