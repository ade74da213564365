import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import type { GoalCluster } from '../goal-cluster.ts';
import { CannotTry } from './cannot-try.ts';

/** What the router has shown and said. Both are '' if the connection has failed. */
export interface SecureReply {
  /** In PEM. */
  readonly certificate: string;
  /** With status and headers. */
  readonly answer: string;
}

/** Shakes hands with the Ingress router as a client of this host. Only with a path does it send a request, which a Pod can log. */
export async function callRouter(
  { connection }: GoalCluster,
  host: string,
  path?: string,
): Promise<SecureReply> {
  const port = await connection.findHttpsPort?.();
  if (!port)
    throw new CannotTry(
      "test HTTPS, because this cluster's router doesn't serve it. Run `npx course cluster down`, then `npx course cluster up`.",
    );
  const socket = connect({ host: '127.0.0.1', port, servername: host, rejectUnauthorized: false });
  socket.setTimeout(3000, () => socket.destroy(new Error('no response')));
  try {
    await once(socket, 'secureConnect');
    const certificate = String(socket.getPeerX509Certificate());
    if (path) socket.write(`GET ${path} HTTP/1.0\r\nHost: ${host}\r\n\r\n`);
    return { certificate, answer: path ? await text(socket) : '' };
  } catch {
    return { certificate: '', answer: '' };
  } finally {
    socket.destroy();
  }
}
