import { createConnection, type Socket } from 'node:net';
import { MachineFault } from '../../../grader/index.ts';
import type { ControlAnswers, ControlLine, ControlRequest } from './control-messages.ts';

/** Even a cluster on a very busy computer has answered by then. */
const patienceMs = 30_000;

/** A running cluster cannot do what it was asked for. The message says why, in its words. */
class ClusterRefusal extends Error {
  override readonly name = 'ClusterRefusal';
  readonly code = 'ECLUSTER';
}

/** Asks a running cluster for something. Rejects with its words when it cannot do it, and with MachineFault when it is silent. */
export async function askControl<R extends ControlRequest>(
  path: string,
  request: R,
  ms = patienceMs,
): Promise<ControlAnswers[R['ask']]> {
  const socket = createConnection(path);
  socket.setTimeout(ms, () => socket.destroy(silence));
  for await (const value of readAnswers(socket, request)) return value as ControlAnswers[R['ask']];
  throw new Error('the cluster exited before it could respond');
}

const silence = new MachineFault(
  "Your cluster isn't responding.",
  'To restart it, run `npx course cluster down`, then `npx course cluster up`. Its objects will be kept.',
);

/** Sends a request and gives what comes, until the other side or the reader ends it. Throws when the connection breaks. */
export async function* readAnswers(
  socket: Socket,
  request: ControlRequest,
): AsyncGenerator<unknown> {
  socket.write(`${JSON.stringify(request)}\n`);
  for await (const line of readLines(socket)) {
    const answer = JSON.parse(line) as ControlLine;
    if ('problem' in answer) throw new ClusterRefusal(answer.problem);
    yield answer.value;
  }
}

/** Not with `node:readline`: it waits for ever when the connection breaks. */
async function* readLines(socket: Socket): AsyncGenerator<string> {
  let rest = '';
  for await (const text of socket.setEncoding('utf8')) {
    const lines = `${rest}${text}`.split('\n');
    rest = lines.pop()!;
    yield* lines;
  }
}
