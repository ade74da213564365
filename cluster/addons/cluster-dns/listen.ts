import { createSocket, type Socket as UdpSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Duplex } from 'node:stream';
import { answerPacket, type ResolveName } from './answer-packet.ts';

/** A DNS server that's listening on this machine. */
export interface DnsListener {
  readonly port: number;
  close(): void;
}

/** Idle TCP connections are closed after this long. */
const idleTimeoutMs = 30_000;

/**
 * Serves DNS over UDP and TCP on the first of `ports` that's free for both (0 means any port).
 * Rejects with the last port's error.
 */
export async function listen(
  host: string,
  ports: readonly number[],
  resolveName: ResolveName,
): Promise<DnsListener> {
  let lastError: unknown;
  for (const requestedPort of ports) {
    try {
      return await listenAt(host, requestedPort, resolveName);
    } catch (error) {
      lastError = error;
    }
  }
  throw lastError;
}

async function listenAt(
  host: string,
  requestedPort: number,
  resolveName: ResolveName,
): Promise<DnsListener> {
  const streams = new Set<Duplex>();
  const tcp = createServer({ allowHalfOpen: true }, (stream) => {
    streams.add(stream);
    stream.once('close', () => streams.delete(stream));
    stream.setTimeout(idleTimeoutMs, () => stream.destroy());
    answerStream(stream, resolveName);
  });
  await once(tcp.on('error', () => {}).listen(requestedPort, host), 'listening');
  const { port } = tcp.address() as { port: number };
  const udp = createSocket('udp4').on('error', () => {});
  try {
    await once(udp.bind(port, host), 'listening');
  } catch (error) {
    tcp.close();
    udp.close();
    throw error;
  }
  answerDatagrams(udp, resolveName);
  return {
    port,
    close() {
      udp.close();
      tcp.close();
      for (const stream of streams) stream.destroy();
    },
  };
}

/** Answers the queries on a UDP socket. A query is dropped if `admit` rejects. */
export function answerDatagrams(
  socket: UdpSocket,
  resolveName: ResolveName,
  admit?: () => Promise<void>,
): void {
  socket.on('message', async (packet, { port, address }) => {
    try {
      await admit?.();
      const answer = await answerPacket(packet, resolveName, 'udp');
      if (answer) socket.send(answer, port, address, () => {});
    } catch {
      // The query was dropped, or the socket has closed.
    }
  });
}

/** Answers the queries on a TCP connection. Each packet has a two-byte length prefix. */
export async function answerStream(stream: Duplex, resolveName: ResolveName): Promise<void> {
  let buffered = Buffer.alloc(0);
  stream.on('error', () => {});
  try {
    for await (const chunk of stream) {
      buffered = Buffer.concat([buffered, chunk]);
      while (buffered.length >= 2 && buffered.length >= 2 + buffered.readUInt16BE()) {
        const end = 2 + buffered.readUInt16BE();
        const answer = await answerPacket(buffered.subarray(2, end), resolveName, 'tcp');
        buffered = buffered.subarray(end);
        if (!answer) return void stream.destroy();
        const length = Buffer.alloc(2);
        length.writeUInt16BE(answer.length);
        stream.write(Buffer.concat([length, answer]));
      }
    }
    stream.end();
  } catch {
    // The client disconnected.
  }
}
