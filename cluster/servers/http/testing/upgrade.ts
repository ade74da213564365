import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { request } from 'node:https';
import type { Duplex } from 'node:stream';
import { certificates } from './https-client.ts';
import { Tunnel } from './tunnel.ts';

/** The result of an upgrade request. `socket` is set if the server accepted it. */
interface UpgradeResult {
  readonly response: IncomingMessage;
  readonly socket?: Duplex;
}

/** Requests an upgrade to SPDY, as kubectl 1.28 does. */
export function upgradeToSpdy(
  port: number,
  path: string,
  protocols: string[],
): Promise<UpgradeResult> {
  const headers = { upgrade: 'SPDY/3.1', 'x-stream-protocol-version': protocols };
  return upgrade(port, path, 'POST', headers);
}

/** Opens a WebSocket and leaves the framing to the caller. */
export function upgradeToWebSocket(
  port: number,
  path: string,
  protocol: string,
): Promise<UpgradeResult> {
  return upgrade(port, path, 'GET', {
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': Buffer.alloc(16).toString('base64'),
    'sec-websocket-protocol': protocol,
  });
}

/** Opens a WebSocket for port forwarding, as kubectl 1.32 does. */
export async function upgradeToTunnel(port: number, path: string): Promise<Duplex> {
  const { socket } = await upgradeToWebSocket(port, path, 'SPDY/3.1+portforward.k8s.io');
  if (!socket) throw new Error('the server rejected the upgrade');
  return new Tunnel(socket);
}

function upgrade(
  port: number,
  path: string,
  method: string,
  headers: OutgoingHttpHeaders,
): Promise<UpgradeResult> {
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
      .on('upgrade', (response, socket) => resolve({ response, socket }))
      .on('response', (response) => resolve({ response }))
      .on('error', reject)
      .end();
  });
}
