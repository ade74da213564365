import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { ApiError } from 'course/kit';
import type { WebRequest } from '../../kubernetes/http/web-request.ts';
import { clusterNow } from '../../supervisor/steady-clock.ts';

/** The same limit as the real apiserver: MaxRequestBodyBytes in apiserver pkg/server/config.go. */
const maxBodyBytes = 3 * 1024 * 1024;

/** Reads a whole request into plain data. Rejects with a 413 ApiError if the body is too large. */
export async function readRequest(request: IncomingMessage): Promise<WebRequest> {
  return { ...readHead(request), body: await readBody(request) };
}

/** Converts a request without a body into plain data. */
export function readHead({
  method = '',
  url = '',
  headersDistinct,
  socket,
}: IncomingMessage): WebRequest {
  const clientCertificate = readCertificate(socket as TLSSocket);
  return {
    method,
    url,
    headers: { ...headersDistinct },
    body: '',
    receivedAt: clusterNow(),
    ...(clientCertificate && { clientCertificate }),
  };
}

/**
 * Keeps draining an oversized body, because a client that's still writing wouldn't read the
 * response.
 */
function readBody(request: IncomingMessage): Promise<string> {
  return new Promise((resolve, reject) => {
    let chunks: Buffer[] = [];
    let size = 0;
    request.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size <= maxBodyBytes) chunks.push(chunk);
      else {
        chunks = [];
        reject(tooLargeError());
      }
    });
    request.on('end', () => resolve(Buffer.concat(chunks).toString('latin1')));
    request.on('error', reject);
  });
}

function tooLargeError(): ApiError {
  const message = `Request entity too large: limit is ${maxBodyBytes}`;
  return new ApiError({ code: 413, reason: 'RequestEntityTooLarge', message });
}

/**
 * Caches each connection's client certificate. Fetching it takes about as long as the rest of TLS
 * does per request.
 */
const certificateCache = new WeakMap<TLSSocket, string | undefined>();

function readCertificate(socket: TLSSocket): string | undefined {
  if (!certificateCache.has(socket))
    certificateCache.set(socket, socket.getPeerX509Certificate()?.toString());
  return certificateCache.get(socket);
}
