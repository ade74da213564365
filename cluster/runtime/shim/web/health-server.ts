import type { ServerHttp2Stream } from 'node:http2';
import { buffer } from 'node:stream/consumers';
import {
  decodeHealthRequest,
  encodeHealthResponse,
  healthPath,
} from '../../probe/health-message.ts';
import { getListenAddresses, type ServeOptions, serve } from './serve-site.ts';

const notFound = 5;
const unimplemented = 12;

/**
 * Implements `agnhost grpc-health-checking`, which reports its health over gRPC. The status changes
 * after a delay, or on a request to `/make-serving` or `/make-not-serving`. Upstream: kubernetes
 * test/images/agnhost/grpc-health-checking.
 */
export async function serveHealth(
  options: Omit<ServeOptions, 'ports'>,
  flags: Readonly<Record<string, string>>,
): Promise<void> {
  const startedAt = Date.now();
  const healthySeconds = Number(flags['delay-unhealthy-sec'] ?? -1);
  let override: boolean | undefined;
  const isServing = () =>
    override ?? (healthySeconds < 0 || Date.now() - startedAt < healthySeconds * 1000);
  serve(
    ({ url }) => {
      const match = /^\/make-(not-)?serving$/.exec(url ?? '');
      if (!match) return { status: 404, body: '404 page not found\n' };
      override = match[1] === undefined;
      return { body: `${(Date.now() - startedAt) / 1000}s` };
    },
    { ...options, ports: [Number(flags['http-port'] ?? 8080)] },
  );
  // Loaded lazily to save memory, because only this server needs it.
  const { createServer } = await import('node:http2');
  for (const address of getListenAddresses({ ...options, ports: [Number(flags.port ?? 5000)] }))
    createServer()
      .on('stream', async (stream: ServerHttp2Stream, { ':path': path }) => {
        const service = decodeHealthRequest(await buffer(stream));
        if (path !== healthPath) sendError(stream, unimplemented, 'unimplemented');
        else if (service !== (flags.service ?? '')) sendError(stream, notFound, 'unknown service');
        else sendStatus(stream, isServing());
      })
      .listen(address);
}

function sendStatus(stream: ServerHttp2Stream, isServing: boolean): void {
  stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
  stream.once('wantTrailers', () => stream.sendTrailers({ 'grpc-status': 0 }));
  stream.end(encodeHealthResponse(isServing));
}

function sendError(stream: ServerHttp2Stream, status: number, message: string): void {
  const headers = { 'content-type': 'application/grpc' };
  stream.respond({ ...headers, 'grpc-status': status, 'grpc-message': message });
  stream.end();
}
