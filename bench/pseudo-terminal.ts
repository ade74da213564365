import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readNextChunk } from '../test/support/read-next-chunk.ts';
import { reportWaitingFor } from './report-waiting-for.ts';

/** Runs a command in a pseudo-terminal created by `script`, which ships with Linux and macOS. */
export class PseudoTerminal {
  private output = '';
  private readonly child: ChildProcess;

  constructor(
    private readonly command: string,
    columns: number,
    rows: number,
    cwd: string,
  ) {
    const line = `stty cols ${columns} rows ${rows}; echo "pid $$ "; exec ${command}`;
    const args =
      process.platform === 'darwin'
        ? ['-q', '/dev/null', 'sh', '-c', line]
        : ['-qefc', line, '/dev/null'];
    const { PATH, HOME } = process.env;
    const env = { PATH, HOME, TERM: 'xterm-256color', LANG: 'C.UTF-8', EDITOR: 'true' };
    this.child = spawn('script', args, { cwd, env, stdio: ['pipe', 'pipe', 'ignore'] });
    this.child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      this.output += text;
    });
  }

  send(keys: string): void {
    this.output = '';
    this.child.stdin!.write(keys);
  }

  /** Resolves once the program has written this text since the last `send`. */
  async waitForOutput(text: string): Promise<void> {
    reportWaitingFor(`${JSON.stringify(text)} from ${this.command}`);
    while (!this.output.includes(text)) await readNextChunk(this.child.stdout!);
  }

  get pid(): number {
    return Number(/pid (\d+) /.exec(this.output)?.[1]);
  }

  /** Sends a key that quits the program and waits for it to exit. */
  async quit(key: string): Promise<void> {
    reportWaitingFor(`${this.command} to exit after pressing ${key}`);
    const exited = once(this.child, 'exit');
    this.child.stdin!.write(key);
    await exited;
  }

  kill(): void {
    this.child.kill();
  }
}
