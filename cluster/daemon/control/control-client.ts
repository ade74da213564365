import { createConnection, type Socket } from 'node:net';
import { MachineFault } from '../../../grader/index.ts';
import type { ControlLine, ControlRequest, ControlResponses } from './control-messages.ts';

/** Long enough even for a cluster on a heavily loaded machine. */
const defaultTimeoutMs = 30_000;

/** An error that the daemon returned for a request. */
class ControlRequestError extends Error {
  override readonly name = 'ClusterRefusal';
  readonly code = 'ECLUSTER';
}

/**
 * Sends a request to the daemon and returns its response. Rejects with the daemon's error message,
 * or with MachineFault on a timeout.
 */
export async function sendControlRequest<R extends ControlRequest>(
  path: string,
  request: R,
  timeoutMs = defaultTimeoutMs,
): Promise<ControlResponses[R['ask']]> {
  const socket = createConnection(path);
  socket.setTimeout(timeoutMs, () => socket.destroy(timeoutError));
  for await (const value of streamControlResponses(socket, request))
    return value as ControlResponses[R['ask']];
  throw new Error('the cluster exited before it could respond');
}

const timeoutError = new MachineFault(
  "Your cluster isn't responding.",
  'To restart it, run `npx course cluster down`, then `npx course cluster up`. Your own cluster keeps its objects, and a goal keeps its finished stages.',
);

/**
 * Sends a request and yields responses until either side closes the connection. Throws if the
 * connection breaks.
 */
export async function* streamControlResponses(
  socket: Socket,
  request: ControlRequest,
): AsyncGenerator<unknown> {
  socket.write(`${JSON.stringify(request)}\n`);
  for await (const line of readLines(socket)) {
    const response = JSON.parse(line) as ControlLine;
    if ('problem' in response) throw new ControlRequestError(response.problem);
    yield response.value;
  }
}

/** Avoids `node:readline`, which hangs forever when the connection breaks. */
async function* readLines(socket: Socket): AsyncGenerator<string> {
  let partialLine = '';
  for await (const chunk of socket.setEncoding('utf8')) {
    const lines = `${partialLine}${chunk}`.split('\n');
    partialLine = lines.pop()!;
    yield* lines;
  }
}
