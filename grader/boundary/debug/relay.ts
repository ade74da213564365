// Relays debugger messages inside the debug sandbox. It runs in its own thread, so that it keeps
// working while the learner's code is paused. The sandbox has no network, so messages arrive
// through a file descriptor.
import { Session } from 'node:inspector';
import { Socket } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import { pauseAtFirstCall } from './first-call.ts';
import {
  createLineSplitter,
  type RelayLine,
  type RelayWorkerData,
  signals,
} from './relay-protocol.ts';

interface Command {
  readonly id: number;
  readonly method: string;
  readonly params?: object;
}

const { debuggerFd, memory } = workerData as RelayWorkerData;
const state = new Int32Array(memory);
const socket = new Socket({ fd: debuggerFd, readable: true, writable: true });
const sessions = new Map<number, Session>();
/** URL patterns of the course's own scripts in the sandbox. */
const internalScripts = ['^node:', 'box\\.cjs$', '/fd/\\d+$'];
const flushIntervalMs = 50;

function send(line: RelayLine): void {
  socket.write(`${JSON.stringify(line)}\n`);
}

function openSession(client: number): Session {
  const session = new Session();
  session.connectToMainThread();
  session.on('inspectorNotification', (message) => send({ debugger: client, message }));
  sessions.set(client, session);
  return session;
}

function runCommand(client: number, { id, method, params }: Command): void {
  // Don't let debuggers pause this thread.
  if (method.startsWith('NodeWorker.')) {
    send({ debugger: client, message: { id, result: {} } });
    return;
  }
  const session = sessions.get(client) ?? openSession(client);
  session.post(
    method,
    ignoreInternalScripts(method, params),
    (error: (Error & { code?: number }) | null, result?: object) => {
      if (method === 'Debugger.enable')
        session.post('Debugger.setBlackboxPatterns', { patterns: internalScripts });
      const response = error ? { error: { code: -32_000, message: error.message } } : { result };
      send({ debugger: client, message: { id, ...response } });
      // Only now have all of the debugger's earlier commands taken effect.
      if (method === 'Runtime.runIfWaitingForDebugger') setSignal(signals.released);
    },
  );
  if (/^Debugger\.setBreakpoint(?:ByUrl)?$/.test(method))
    Atomics.add(state, signals.breakpoints, 1);
}

/**
 * Adds the course's scripts to the debugger's ignore list, so that stepping out of the learner's
 * code leads to the next call into it.
 */
function ignoreInternalScripts(method: string, params: object = {}): object {
  if (method !== 'Debugger.setBlackboxPatterns') return params;
  const { patterns } = params as { patterns: readonly string[] };
  return { ...params, patterns: [...patterns, ...internalScripts] };
}

function setSignal(signal: number): void {
  Atomics.store(state, signal, 1);
  Atomics.notify(state, signal);
}

/** Ends a debugger's session. Otherwise a paused program would wait forever for it to resume. */
function closeSession(client: number): void {
  sessions.get(client)?.disconnect();
  sessions.delete(client);
}

// Node delivers a session's messages in microtasks. A message that arrives just after those have
// run waits for this thread's next callback. Without a timer there may be none, because the debugger
// sends nothing more until it has its response.
setInterval(() => {}, flushIntervalMs);

const splitLines = createLineSplitter();
socket.setEncoding('utf8');
socket.on('data', (text: string) => {
  for (const line of splitLines(text)) {
    const { debugger: client, message } = JSON.parse(line) as RelayLine;
    if (message) runCommand(client, message as Command);
    else closeSession(client);
  }
});
parentPort!.on('message', () => pauseAtFirstCall(() => setSignal(signals.armed)));
