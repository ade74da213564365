import { finished, PassThrough, type Readable, Writable } from 'node:stream';
import type { TerminalProcess } from '../machine.ts';
import type { ContainerRun } from '../pod/container-run.ts';
import type { RunningCommand } from '../pod/pod-process.ts';

/**
 * How much unread output is buffered for an attached client. A slower client loses lines, but
 * they're still in the log.
 */
const maxBacklogBytes = 1_000_000;

/** Attaches to a container's main process: its output from now on, and its stdin if it has one. */
export function attachToContainer(run: ContainerRun, running: RunningCommand): TerminalProcess {
  const { stdin, stdinOnce } = run.container;
  const stdout = teeStream(running.stdout);
  const stderr = running.stderr ? teeStream(running.stderr) : new PassThrough().end();
  const detach = () => {
    stdout.end();
    stderr.end();
  };
  return {
    stdin: stdin
      ? forwardStdin(running, stdinOnce ? () => running.stdin.end() : detach)
      : createNullSink(),
    stdout,
    stderr,
    resize: (columns, rows) => running.resize(columns, rows),
    exitCode: running.exitCode,
    // Detaching doesn't stop the container.
    kill: () => {},
  };
}

/**
 * Forwards to the container's stdin. When the client's input ends, `onEnd` closes stdin for
 * `stdinOnce`, and otherwise detaches and leaves it open for the next client. Upstream: containerd
 * internal/cri/io/container_io.go, Attach.
 */
function forwardStdin({ stdin }: RunningCommand, onEnd: () => void): Writable {
  return new Writable({
    write: (chunk, _, done) => {
      stdin.write(chunk, () => done());
    },
    final: (done) => {
      onEnd();
      done();
    },
  });
}

function createNullSink(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() });
}

function teeStream(stream: Readable): PassThrough {
  const copy = new PassThrough();
  const add = (chunk: Buffer) => {
    if (!copy.writableEnded && copy.writableLength < maxBacklogBytes) copy.write(chunk);
  };
  stream.on('data', add);
  finished(stream, { writable: false }, () => copy.end());
  copy.once('close', () => stream.off('data', add));
  return copy;
}
