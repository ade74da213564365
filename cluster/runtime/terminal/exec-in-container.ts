import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { TerminalConnection } from '../../kubernetes/http/pod-connection.ts';
import type { TerminalProcess } from '../machine.ts';
import type { ContainerRun } from '../pod/container-run.ts';
import type { PodProcess, RunningCommand } from '../pod/pod-process.ts';

/**
 * Runs a command in a container, with the same files, environment and working directory as its main
 * process. Rejects if the program doesn't exist.
 */
export async function execInContainer(
  pod: PodProcess,
  run: ContainerRun,
  { command: argv, stdin, stdout: wantsOutput, stderr: wantsErrors, tty }: TerminalConnection,
): Promise<TerminalProcess> {
  const command = run.describeCommand(argv);
  const env = { ...command.env, ...(tty && { TERM: 'xterm' }), ...getTarEnv(argv) };
  const running = await pod.run({ ...command, env, stdin, terminal: tty });
  const { stdout, stderr = Readable.from([]) } = running;
  if (!wantsOutput) stdout.resume();
  if (!wantsErrors) stderr.resume();
  const exitCode = waitForOutputAndExit(running);
  exitCode.catch(() => {});
  return {
    stdin: running.stdin,
    stdout,
    stderr,
    resize: (columns, rows) => running.resize(columns, rows),
    exitCode,
    kill: () => running.signal('SIGKILL'),
  };
}

/**
 * Resolves with the exit code once all output has been read, because clients disconnect as soon as
 * they get it.
 */
async function waitForOutputAndExit({ exitCode, stdout, stderr }: RunningCommand): Promise<number> {
  const streams = [stdout, ...(stderr ? [stderr] : [])];
  await Promise.all(streams.map((stream) => finished(stream, { writable: false })));
  return exitCode;
}

/**
 * A container's root can't chown files to other users, so `tar` must not try. Otherwise
 * `kubectl cp` would fail.
 */
function getTarEnv([program]: readonly string[]): Record<string, string> {
  return program === 'tar' ? { TAR_OPTIONS: '--no-same-owner' } : {};
}
