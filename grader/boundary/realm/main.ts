// Runs inside a fresh realm in the sandbox. It loads one learner's file and serves requests until
// the next file arrives.

import type {
  FileOutputMessage,
  OutputMessage,
  Request,
  ResetMessage,
  SandboxQuery,
} from '../protocol.ts';
import { captureOutput, redirectOutputStream } from '../sandbox-console.ts';
import { createRequestHandler, type ParsedFrame } from '../sandbox-requests.ts';
import { escapedTagMarker, Tag, tagged } from '../wire.ts';
import { setCryptoLoader } from './crypto.ts';
import { FileConsoles } from './file-consoles.ts';
import { installGlobals } from './globals.ts';
import type { RealmHost } from './realm-host.ts';
import { requireStackSpace, stackTraceLimit } from './stack-limits.ts';

// Captured before a learner's file loads and can replace them.
const { stringify, parse } = JSON;

/** Serves requests for one learner's file. Returns when the trusted side resets the sandbox. */
export function serve(host: RealmHost): void {
  installGlobals(host.functions);
  const takeOutput = captureOutput(host.format, (output) => sendOutput({ output }));
  let consoles: FileConsoles | undefined;
  setCryptoLoader(host.crypto);
  const handleRequest = createRequestHandler(sendQuery, (...source) =>
    (consoles ?? host).compile(...source),
  );

  function sendOutput(message: OutputMessage | FileOutputMessage): void {
    requireStackSpace();
    host.send(stringify(message));
  }

  function printByFile(): void {
    consoles = new FileConsoles(host, sendOutput);
    Object.assign(console, consoles.createConsole());
    redirectOutputStream((text) => consoles!.write(text));
  }

  function receive(): ParsedFrame {
    const text = host.receive();
    return { frame: parse(text), isPlain: !text.includes(escapedTagMarker) };
  }

  /**
   * Sends a query to the trusted side and waits for the response, serving any nested requests from
   * the suite in the meantime.
   */
  function sendQuery(query: SandboxQuery): ParsedFrame {
    requireStackSpace();
    host.send(stringify(query));
    for (;;) {
      const { frame, isPlain } = receive();
      if (!('op' in frame)) return { frame, isPlain };
      serveRequest(frame as Request, isPlain);
    }
  }

  function serveRequest(request: Request, isPlain: boolean): void {
    // Only an exercise's file has types. In a cluster, a longer stack would blame distant callers.
    if (request.op === 'load' && request.types) Error.stackTraceLimit = stackTraceLimit;
    if (request.op === 'load' && request.printsByFile) printByFile();
    consoles?.renewIfDue();
    const outcome = handleRequest(request, isPlain);
    const printed = takeOutput();
    const sizeError = host.send(printed === '' ? outcome : appendOutput(outcome, printed));
    if (sizeError === null) return;
    const threw = stringify({ threw: tagged(Tag.error, 'WireError', sizeError, '', {}) });
    host.send(appendOutput(threw, printed));
  }

  host.send('{"ready":true}');
  for (;;) {
    const { frame, isPlain } = receive();
    if ((frame as Request | ResetMessage).op === 'reset') return;
    serveRequest(frame as Request, isPlain);
  }
}

/** Appends the captured output to an outcome's JSON text. */
function appendOutput(outcome: string, printed: string): string {
  return `${outcome.slice(0, -1)},"printed":${stringify(printed)}}`;
}
