import type { ServerHttp2Stream } from 'node:http2';
import { buffer } from 'node:stream/consumers';
import {
  decodeHealthRequest,
  encodeHealthResponse,
  healthPath,
} from '../../probe/health-message.ts';
import { listPlaces, type ServeOptions, serve } from './serve-site.ts';

const [notFound, unimplemented] = [5, 12];

/**
 * `agnhost grpc-health-checking`: tells over gRPC whether it is well. That changes with its age, or when somebody asks for one of two
 * pages. Upstream: kubernetes test/images/agnhost/grpc-health-checking.
 */
export async function serveHealth(
  given: Omit<ServeOptions, 'ports'>,
  flags: Readonly<Record<string, string>>,
): Promise<void> {
  const startedAt = Date.now();
  const wellSeconds = Number(flags['delay-unhealthy-sec'] ?? -1);
  let told: boolean | undefined;
  const isWell = () => told ?? (wellSeconds < 0 || Date.now() - startedAt < wellSeconds * 1000);
  serve(
    ({ url }) => {
      const wish = /^\/make-(not-)?serving$/.exec(url ?? '');
      if (!wish) return { status: 404, body: '404 page not found\n' };
      told = wish[1] === undefined;
      return { body: `${(Date.now() - startedAt) / 1000}s` };
    },
    { ...given, ports: [Number(flags['http-port'] ?? 8080)] },
  );
  // Only this server needs it, and it costs each program some memory.
  const { createServer } = await import('node:http2');
  for (const place of listPlaces({ ...given, ports: [Number(flags.port ?? 5000)] }))
    createServer()
      .on('stream', async (stream, { ':path': path }) => {
        const service = decodeHealthRequest(await buffer(stream));
        if (path !== healthPath) refuse(stream, unimplemented, 'unimplemented');
        else if (service !== (flags.service ?? '')) refuse(stream, notFound, 'unknown service');
        else answer(stream, isWell());
      })
      .listen(place);
}

function answer(stream: ServerHttp2Stream, isWell: boolean): void {
  stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
  stream.once('wantTrailers', () => stream.sendTrailers({ 'grpc-status': 0 }));
  stream.end(encodeHealthResponse(isWell));
}

function refuse(stream: ServerHttp2Stream, status: number, message: string): void {
  const headers = { 'content-type': 'application/grpc' };
  stream.respond({ ...headers, 'grpc-status': status, 'grpc-message': message });
  stream.end();
}
