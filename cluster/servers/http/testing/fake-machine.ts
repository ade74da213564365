import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type Duplex, PassThrough, type Readable } from 'node:stream';
import type { LogConnection, TerminalConnection } from '../../../kubernetes/http/pod-connection.ts';
import type { Machine, TerminalProcess } from '../../../runtime/machine.ts';

/**
 * A fake machine with one container, which runs `cat`. Commands run as plain host processes, and
 * its ports are the host's.
 */
export class FakeMachine implements Machine {
  onEvents = () => {};
  /** Write here to add to the container's log. */
  readonly log = new PassThrough();
  readonly logRequests: LogConnection[] = [];
  readonly sizes: string[] = [];
  /** The PIDs of commands that were killed because their client disconnected. */
  readonly killed: number[] = [];

  execute(): void {}
  takeEvents = () => [];
  usage = async () => new Map();
  shutDown = async () => [];
  close = async () => {};

  async readLog(connection: LogConnection): Promise<Readable> {
    this.logRequests.push(connection);
    return this.log;
  }

  async openTerminal({ command, tty }: TerminalConnection): Promise<TerminalProcess> {
    const [program = 'cat', ...args] = tty
      ? ['script', '-qefc', command.join(' '), '/dev/null']
      : command;
    const child = spawn(program, args);
    await once(child, 'spawn');
    return {
      stdin: child.stdin,
      stdout: child.stdout,
      stderr: child.stderr,
      resize: (columns, rows) => this.sizes.push(`${columns}x${rows}`),
      exitCode: once(child, 'exit').then(([code]) => code ?? 137),
      kill: () => {
        this.killed.push(child.pid ?? 0);
        child.kill('SIGKILL');
      },
    };
  }

  async dialPort(_: string, port: number): Promise<Duplex> {
    const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
    await once(socket, 'connect');
    return socket;
  }
}
