import { type Duplex, PassThrough } from 'node:stream';
import type { TerminalConnection } from '../../../kubernetes/http/pod-connection.ts';
import { SpdyConnection } from '../spdy/connection.ts';
import type { SpdyStream } from '../spdy/stream.ts';
import type { TerminalClient } from './terminal-client.ts';

/**
 * Accepts a client that uses `v4.channel.k8s.io` over SPDY, with one stream per channel. Resolves
 * once it has opened all of them.
 */
export async function openSpdyTerminal(
  transport: Duplex,
  connection: TerminalConnection,
): Promise<TerminalClient> {
  const streams = await collectStreams(transport, expectedStreams(connection));
  const find = (name: string): Duplex => streams.get(name) ?? new PassThrough();
  return {
    stdin: find('stdin'),
    stdout: find('stdout'),
    stderr: find('stderr'),
    sizes: find('resize'),
    finish: (status) => {
      find('error').write(JSON.stringify(status));
      for (const stream of streams.values()) stream.end();
    },
    disconnected: new Promise((resolve) => transport.once('close', resolve)),
  };
}

/** Lists the streams that client-go opens in remotecommand/v2.go and v3.go. */
function expectedStreams({ stdin, stdout, stderr, tty }: TerminalConnection): string[] {
  const wanted = { error: true, stdin, stdout, stderr: stderr && !tty, resize: tty };
  return Object.entries(wanted).flatMap(([name, isWanted]) => (isWanted ? [name] : []));
}

function collectStreams(
  transport: Duplex,
  expected: readonly string[],
): Promise<ReadonlyMap<string, SpdyStream>> {
  return new Promise((resolve, reject) => {
    const streams = new Map<string, SpdyStream>();
    new SpdyConnection(transport, (stream) => {
      const { streamtype = '' } = stream.headers;
      streams.set(streamtype, stream);
      if (/error|stdout|stderr/.test(streamtype)) stream.resume();
      if (expected.every((name) => streams.has(name))) resolve(streams);
    });
    transport.once('close', () => reject(new Error('the client disconnected')));
  });
}
