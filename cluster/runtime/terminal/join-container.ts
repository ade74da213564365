import { finished, PassThrough, type Readable, Writable } from 'node:stream';
import type { TerminalProcess } from '../machine.ts';
import type { ContainerRun } from '../pod/container-run.ts';
import type { RunningCommand } from '../pod/pod-process.ts';

/** What somebody who joined has not read yet. Whoever is slower than that loses lines; the log has them. */
const longestBacklog = 1_000_000;

/** Joins a container's own command: what it prints from now on, and its input if it has one. */
export function joinContainer(run: ContainerRun, running: RunningCommand): TerminalProcess {
  const { stdin, stdinOnce } = run.container;
  const stdout = copyOf(running.stdout);
  const stderr = running.stderr ? copyOf(running.stderr) : new PassThrough().end();
  const leave = () => {
    stdout.end();
    stderr.end();
  };
  return {
    stdin: stdin ? inputOf(running, stdinOnce ? () => running.stdin.end() : leave) : nowhere(),
    stdout,
    stderr,
    resize: (columns, rows) => running.resize(columns, rows),
    exitCode: running.exitCode,
    // Who leaves does not end the container.
    kill: () => {},
  };
}

/**
 * The container's input. It ends with that of the person for whom alone it is. Otherwise it stays open for the next, and who has no
 * more to say leaves. Upstream: containerd internal/cri/io/container_io.go, Attach.
 */
function inputOf({ stdin }: RunningCommand, end: () => void): Writable {
  return new Writable({
    write: (chunk, _, done) => {
      stdin.write(chunk, () => done());
    },
    final: (done) => {
      end();
      done();
    },
  });
}

function nowhere(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() });
}

function copyOf(stream: Readable): PassThrough {
  const copy = new PassThrough();
  const add = (chunk: Buffer) => {
    if (!copy.writableEnded && copy.writableLength < longestBacklog) copy.write(chunk);
  };
  stream.on('data', add);
  finished(stream, { writable: false }, () => copy.end());
  copy.once('close', () => stream.off('data', add));
  return copy;
}
