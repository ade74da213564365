// Runs in a fresh realm of the box: holds one learner's file and serves requests until the next file comes.

import type { OutputMessage, Request, ResetMessage, SandboxQuery } from '../protocol.ts';
import { captureOutput } from '../sandbox-console.ts';
import { createRequestHandler, type ParsedFrame } from '../sandbox-requests.ts';
import { escapedTagMarker, Tag, tagged } from '../wire.ts';
import { takeCryptoFrom } from './crypto.ts';
import { installGlobals } from './globals.ts';
import type { Outside } from './outside.ts';

// Taken before a learner's file loads and can replace them.
const { stringify, parse } = JSON;

/** Serves one learner's file; comes back when it is to be forgotten. */
export function serve(outside: Outside): void {
  installGlobals(outside.tools);
  const takePrinted = captureOutput(outside.format, (said) =>
    outside.send(stringify({ said } satisfies OutputMessage)),
  );
  takeCryptoFrom(outside.crypto);
  const answer = createRequestHandler(ask, outside.compile);

  function receive(): ParsedFrame {
    const text = outside.receive();
    return { frame: parse(text), isPlain: !text.includes(escapedTagMarker) };
  }

  /** Puts a question to the trusted side; while it is answered there, the suite may call in here again. */
  function ask(question: SandboxQuery): ParsedFrame {
    outside.send(stringify(question));
    for (;;) {
      const { frame, isPlain } = receive();
      if (!('do' in frame)) return { frame, isPlain };
      serveRequest(frame as Request, isPlain);
    }
  }

  function serveRequest(request: Request, isPlain: boolean): void {
    const outcome = answer(request, isPlain);
    const printed = takePrinted();
    const tooLong = outside.send(printed === '' ? outcome : addPrinted(outcome, printed));
    if (tooLong === null) return;
    const threw = stringify({ threw: tagged(Tag.error, 'WireError', tooLong, '', {}) });
    outside.send(addPrinted(threw, printed));
  }

  outside.send('{"ready":true}');
  for (;;) {
    const { frame, isPlain } = receive();
    if ((frame as Request | ResetMessage).do === 'renew') return;
    serveRequest(frame as Request, isPlain);
  }
}

/** An outcome's text with what was printed meanwhile. */
function addPrinted(outcome: string, printed: string): string {
  return `${outcome.slice(0, -1)},"printed":${stringify(printed)}}`;
}
