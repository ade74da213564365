import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { t } from '../../../../text/messages.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { CannotTestError } from './cannot-test.ts';

/** The router's certificate and response. Both are '' if the connection failed. */
export interface TlsResult {
  /** PEM-encoded. */
  readonly certificate: string;
  /** The raw HTTP response, including the status line and headers. */
  readonly response: string;
}

/**
 * Performs a TLS handshake with the Ingress router for this host. Sends a request, which a Pod
 * might log, only if `path` is set.
 */
export async function callRouter(
  { connection }: GoalCluster,
  host: string,
  path?: string,
): Promise<TlsResult> {
  const port = await connection.findHttpsPort?.();
  if (!port)
    throw new CannotTestError(
      t(
        "The check can't test HTTPS, because this cluster's router doesn't serve it. Run `npx course cluster down`, then `npx course cluster up`.",
      ),
    );
  const socket = connect({ host: '127.0.0.1', port, servername: host, rejectUnauthorized: false });
  socket.setTimeout(3000, () => socket.destroy(new Error(t('no response'))));
  try {
    await once(socket, 'secureConnect');
    const certificate = String(socket.getPeerX509Certificate());
    if (path) socket.write(`GET ${path} HTTP/1.0\r\nHost: ${host}\r\n\r\n`);
    return { certificate, response: path ? await text(socket) : '' };
  } catch {
    return { certificate: '', response: '' };
  } finally {
    socket.destroy();
  }
}
