import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from 'node:http2';
import { kubernetesVersion } from '#apimachinery';
import type { Dialer } from './dialer.ts';
import { decodeHealthResponse, encodeHealthRequest, healthPath } from './health-message.ts';

const unimplementedCode = 12;

/**
 * Runs a gRPC health check for a service, or for the whole server if `service` is ''. Rejects with
 * the kubelet's message if it's unhealthy.
 * Upstream: kubernetes pkg/probe/grpc/grpc.go.
 */
export async function probeGrpc(
  service: string,
  { address, dial }: Dialer,
  timeoutMs: number,
): Promise<void> {
  const socket = await dial().catch(({ message }: Error) => {
    throw new Error(`error: failed to connect service at "${address}": ${message}`);
  });
  const session = connect(`http://${address}`, { createConnection: () => socket });
  const timeoutError = new Error(
    `timeout: health rpc did not complete within ${timeoutMs / 1000}s`,
  );
  const timer = setTimeout(() => session.destroy(timeoutError), timeoutMs);
  try {
    const status = await requestHealth(session, service);
    if (status !== 'SERVING') throw new Error(`service unhealthy (responded with "${status}")`);
  } finally {
    clearTimeout(timer);
    session.destroy();
  }
}

function requestHealth(session: ClientHttp2Session, service: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const fail = (reason: string) => reject(new Error(`error: health rpc probe failed: ${reason}`));
    session.once('error', reject);
    session.once('close', () => fail('the server closed the connection'));
    const call = session.request({
      ':method': 'POST',
      ':path': healthPath,
      'content-type': 'application/grpc',
      'user-agent': `kube-probe/${kubernetesVersion.major}.${kubernetesVersion.minor}`,
      te: 'trailers',
    });
    const rejectOnError = (headers: IncomingHttpHeaders) => {
      const reason = describeGrpcError(headers);
      if (reason !== undefined) reject(new Error(reason));
    };
    // An error without a body arrives in the initial headers instead of the trailers.
    call.once('response', rejectOnError).once('trailers', rejectOnError);
    call.on('error', ({ message }) => fail(message));
    const chunks: Buffer[] = [];
    call.on('data', (chunk: Buffer) => chunks.push(chunk));
    call.once('end', () => resolve(decodeHealthResponse(Buffer.concat(chunks))));
    call.end(encodeHealthRequest(service));
  });
}

/** Describes a gRPC error status, or returns undefined if the status is OK. */
function describeGrpcError(headers: IncomingHttpHeaders): string | undefined {
  const { 'grpc-status': code = 0, 'grpc-message': message = '' } = headers;
  if (Number(code) === 0) return undefined;
  return Number(code) === unimplementedCode
    ? `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${message}`
    : `error: health rpc probe failed: rpc error: code = ${code} desc = ${message}`;
}
