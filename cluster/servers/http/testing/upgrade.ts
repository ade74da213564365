import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { request } from 'node:https';
import type { Duplex } from 'node:stream';
import { certificates } from './ask.ts';
import { Tunnel } from './tunnel.ts';

/** What came of the wish to speak another protocol: `socket` is there when it was granted. */
interface Upgraded {
  readonly answer: IncomingMessage;
  readonly socket?: Duplex;
}

/** Asks a door for SPDY, as kubectl 1.28 does. */
export function upgradeToSpdy(port: number, path: string, protocols: string[]): Promise<Upgraded> {
  const headers = { upgrade: 'SPDY/3.1', 'x-stream-protocol-version': protocols };
  return upgrade(port, path, 'POST', headers);
}

/** Opens a WebSocket, whose messages are the caller's affair. */
export function upgradeToWebSocket(
  port: number,
  path: string,
  protocol: string,
): Promise<Upgraded> {
  return upgrade(port, path, 'GET', {
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': Buffer.alloc(16).toString('base64'),
    'sec-websocket-protocol': protocol,
  });
}

/** Opens a WebSocket for ports, as kubectl 1.32 does. */
export async function upgradeToTunnel(port: number, path: string): Promise<Duplex> {
  const { socket } = await upgradeToWebSocket(port, path, 'SPDY/3.1+portforward.k8s.io');
  if (!socket) throw new Error('the door opens no tunnel');
  return new Tunnel(socket);
}

function upgrade(
  port: number,
  path: string,
  method: string,
  headers: OutgoingHttpHeaders,
): Promise<Upgraded> {
  return new Promise((resolve, reject) => {
    const ca = certificates.authority;
    request({
      port,
      path,
      method,
      host: '127.0.0.1',
      ca,
      headers: { ...headers, connection: 'Upgrade' },
    })
      .on('upgrade', (answer, socket) => resolve({ answer, socket }))
      .on('response', (answer) => resolve({ answer }))
      .on('error', reject)
      .end();
  });
}
