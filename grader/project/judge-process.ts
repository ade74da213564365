import { type ChildProcess, spawn } from 'node:child_process';
import { addAbortListener } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { finished } from 'node:stream/promises';
import { getJudgeProgram } from './final-project.ts';
import type { JudgeMessage, JudgeRequest, Verdict } from './protocol.ts';
import { watchJudge } from './watchdog.ts';

/**
 * Becomes the judge, and leaves a shell behind that cleans up when descriptor 4 ends. That also
 * happens if we're killed, however busy the judge is. A sandbox dies with the judge, except while
 * bubblewrap sets it up, and then it's still in the process group.
 */
const script = `dir=$1; shift
{ read -r _ <&4; kill -9 $$; rm -rf "$dir"; kill -9 0; } >/dev/null 2>&1 3<&- &
exec "$@" 4<&-`;
const lifelineFd = 4;
const maxErrorLength = 4000;

export interface JudgeOptions extends Omit<JudgeRequest, 'tempDir'> {
  readonly signal: AbortSignal;
  onMessage(message: JudgeMessage): void;
}

/** Runs the judge in a process of its own, which is gone when this settles. */
export async function runJudge({ signal, onMessage, ...request }: JudgeOptions): Promise<Verdict> {
  const tempDir = mkdtempSync(join(tmpdir(), 'course-project-'));
  const command = [process.execPath, getJudgeProgram()];
  const judge = spawn('/bin/sh', ['-c', script, 'sh', tempDir, ...command], {
    stdio: ['ignore', 'ignore', 'pipe', 'ipc', 'pipe'],
    serialization: 'advanced',
    detached: true,
  });
  const { promise, resolve, reject } = Promise.withResolvers<Verdict>();
  onCrash(judge, (detail) => resolve({ hold: { reason: 'judge-failed', detail } }));
  if (judge.pid === undefined) return promise;
  const lifeline = (judge.stdio[lifelineFd] as Duplex).resume();
  using _abort = addAbortListener(signal, () => reject(signal.reason));
  using _watchdog = watchJudge(judge.pid, request.limits, (limit) =>
    resolve({ hold: { reason: 'over-limit', limit } }),
  );
  judge.on('message', (message: JudgeMessage) =>
    'verdict' in message ? resolve(message.verdict) : onMessage(message),
  );
  judge.send({ ...request, tempDir } satisfies JudgeRequest, () => {});
  try {
    return await promise;
  } finally {
    judge.removeAllListeners('message');
    // An error only means that the shell has already gone.
    await finished(lifeline.end()).catch(() => {});
  }
}

/** The judge waits to be killed, so any other end is a crash. */
function onCrash(judge: ChildProcess, report: (detail: string) => void): void {
  let errors = '';
  judge.stderr?.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-maxErrorLength);
  });
  judge.on('error', ({ message }) => report(message));
  judge.on('exit', (code, signal) => {
    const error = /^\w*(?:Error|ERROR)\b.*/m.exec(errors)?.[0];
    report(error ?? (signal ? `it was killed by ${signal}.` : `it exited with code ${code}.`));
  });
}
