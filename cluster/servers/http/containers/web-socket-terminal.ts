import { once } from 'node:events';
import { PassThrough, Writable } from 'node:stream';
import { createWebSocketStream, type WebSocket } from 'ws';
import type { TerminalClient } from './terminal-client.ts';

/**
 * The first byte of each message is its channel. Upstream: apimachinery
 * pkg/util/remotecommand/constants.go.
 */
const channels = { stdin: 0, stdout: 1, stderr: 2, status: 3, size: 4, close: 255 };
const normalClosure = 1000;

/** This protocol reports only failures, as plain text. */
export const oldestProtocol = 'channel.k8s.io';

/** Accepts a client that multiplexes channels over a WebSocket. */
export function openWebSocketTerminal(socket: WebSocket, protocol: string): TerminalClient {
  const stdin = new PassThrough();
  const sizes = new PassThrough();
  return {
    stdin,
    sizes,
    stdout: writeChannel(socket, channels.stdout),
    stderr: writeChannel(socket, channels.stderr),
    finish: (status) => {
      const { message: reason = '' } = status;
      const payload = protocol === oldestProtocol ? reason : JSON.stringify(status);
      if (payload) socket.send(message(channels.status, Buffer.from(payload)));
      socket.close(normalClosure);
    },
    disconnected: readChannels(socket, { [channels.stdin]: stdin, [channels.size]: sizes }),
  };
}

/** Routes incoming messages to their channels, and resolves when the connection closes. */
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
    // The client disconnected abruptly.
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
