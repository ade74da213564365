import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from 'node:http2';
import type { Dialer } from './dialer.ts';
import { healthPath, readAnswer, writeQuestion } from './health-message.ts';

const unimplemented = 12;

/**
 * Asks a server over gRPC whether a service is well; '' is the server as a whole. Rejects, in the words of a kubelet, if it is not.
 * Upstream: kubernetes pkg/probe/grpc/grpc.go.
 */
export async function askHealth(
  service: string,
  { address, dial }: Dialer,
  timeoutMs: number,
): Promise<void> {
  const socket = await dial().catch(({ message }: Error) => {
    throw new Error(`error: failed to connect service at "${address}": ${message}`);
  });
  const session = connect(`http://${address}`, { createConnection: () => socket });
  const late = new Error(`timeout: health rpc did not complete within ${timeoutMs / 1000}s`);
  const timer = setTimeout(() => session.destroy(late), timeoutMs);
  try {
    const answer = await ask(session, service);
    if (answer !== 'SERVING') throw new Error(`service unhealthy (responded with "${answer}")`);
  } finally {
    clearTimeout(timer);
    session.destroy();
  }
}

function ask(session: ClientHttp2Session, service: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const fail = (why: string) => reject(new Error(`error: health rpc probe failed: ${why}`));
    session.once('error', reject);
    session.once('close', () => fail('the server closed the connection'));
    const asked = session.request({
      ':method': 'POST',
      ':path': healthPath,
      'content-type': 'application/grpc',
      'user-agent': 'kube-probe/1.32',
      te: 'trailers',
    });
    const refuse = (headers: IncomingHttpHeaders) => {
      const why = explainRefusal(headers);
      if (why !== undefined) reject(new Error(why));
    };
    // A refusal without a message comes with the first headers.
    asked.once('response', refuse).once('trailers', refuse);
    asked.on('error', ({ message }) => fail(message));
    const chunks: Buffer[] = [];
    asked.on('data', (chunk) => chunks.push(chunk));
    asked.once('end', () => resolve(readAnswer(Buffer.concat(chunks))));
    asked.end(writeQuestion(service));
  });
}

/** Undefined: it is none. */
function explainRefusal(headers: IncomingHttpHeaders): string | undefined {
  const { 'grpc-status': code = 0, 'grpc-message': message = '' } = headers;
  if (Number(code) === 0) return undefined;
  return Number(code) === unimplemented
    ? `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${message}`
    : `error: health rpc probe failed: rpc error: code = ${code} desc = ${message}`;
}
