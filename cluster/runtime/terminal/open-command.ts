import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { TerminalConnection } from '../../kubernetes/http/pod-connection.ts';
import type { TerminalProcess } from '../machine.ts';
import type { ContainerRun } from '../pod/container-run.ts';
import type { PodProcess, RunningCommand } from '../pod/pod-process.ts';

/** Runs a command beside a container's own: same files, variables and folder. Rejects if there is no such program. */
export async function openCommand(
  pod: PodProcess,
  { command }: ContainerRun,
  { command: words, stdin, stdout: wantsOutput, stderr: wantsErrors, tty }: TerminalConnection,
): Promise<TerminalProcess> {
  const env = { ...command!.env, ...(tty && { TERM: 'xterm' }), ...forTar(words) };
  const running = await pod.run({ ...command!, command: words, env, terminal: tty });
  if (!stdin && !tty) running.stdin.end();
  const { stdout, stderr = Readable.from([]) } = running;
  if (!wantsOutput) stdout.resume();
  if (!wantsErrors) stderr.resume();
  const exitCode = afterOutput(running);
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

/** Whoever hears the exit code hangs up, so all that was printed has to be read before. */
async function afterOutput({ exitCode, stdout, stderr }: RunningCommand): Promise<number> {
  const streams = [stdout, ...(stderr ? [stderr] : [])];
  await Promise.all(streams.map((stream) => finished(stream, { writable: false })));
  return exitCode;
}

/** A container's root owns no other users, so `tar` must not try to give them files: `kubectl cp` would fail. */
function forTar([program]: readonly string[]): Record<string, string> {
  return program === 'tar' ? { TAR_OPTIONS: '--no-same-owner' } : {};
}
