import { once } from 'node:events';
import { PassThrough, Writable } from 'node:stream';
import { createWebSocketStream, type WebSocket } from 'ws';
import type { TerminalClient } from './terminal-client.ts';

/** The first byte of each message says what it is. Upstream: apimachinery pkg/util/remotecommand/constants.go. */
const channels = { stdin: 0, stdout: 1, stderr: 2, status: 3, size: 4, close: 255 };
const normalClosure = 1000;

/** In this protocol, only failures are told, as plain text. */
export const oldestProtocol = 'channel.k8s.io';

/** A client that speaks a protocol with channels over a WebSocket. */
export function openWebSocketTerminal(socket: WebSocket, protocol: string): TerminalClient {
  const stdin = new PassThrough();
  const sizes = new PassThrough();
  return {
    stdin,
    sizes,
    stdout: writeChannel(socket, channels.stdout),
    stderr: writeChannel(socket, channels.stderr),
    finish: (status) => {
      const { message: why = '' } = status;
      const told = protocol === oldestProtocol ? why : JSON.stringify(status);
      if (told) socket.send(message(channels.status, Buffer.from(told)));
      socket.close(normalClosure);
    },
    gone: readChannels(socket, { [channels.stdin]: stdin, [channels.size]: sizes }),
  };
}

/** Ends with the connection. */
async function readChannels(
  socket: WebSocket,
  inputs: Readonly<Record<number, PassThrough>>,
): Promise<void> {
  const messages = createWebSocketStream(socket, { readableObjectMode: true });
  messages.on('error', () => {});
  try {
    for await (const message of messages as AsyncIterable<Buffer>) {
      const [channel = channels.close, closed = channels.close] = message;
      const input = inputs[channel];
      if (channel === channels.close) inputs[closed]?.end();
      else if (input?.writable && !input.write(message.subarray(1))) await once(input, 'drain');
    }
  } catch {
    // The client has gone without a word.
  }
}

function writeChannel(socket: WebSocket, channel: number): Writable {
  return new Writable({
    write: (data, _, done) => socket.send(message(channel, data), done),
  });
}

function message(channel: number, data: Buffer): Buffer {
  return Buffer.concat([Buffer.from([channel]), data]);
}
