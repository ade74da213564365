import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { RawClient, type RawOutcome } from './raw-client.ts';

/** A request from etcdctl and a real etcd's response. */
export interface RecordedCall {
  readonly path: string;
  /** Hex-encoded. */
  readonly request: string;
  readonly response: string | { readonly code: number; readonly details: string };
}

const file = join(import.meta.dirname, 'recorded-calls.txt');

/** Reads the recording. Each line has a path, a request, and a response or error. */
export function readCalls(): RecordedCall[] {
  return readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as RecordedCall);
}

export function writeCalls(calls: readonly RecordedCall[]): void {
  writeFileSync(file, calls.map((call) => `${JSON.stringify(call)}\n`).join(''));
}

/** Starts a proxy between etcdctl and etcd that records their traffic. */
export async function openRecorder(etcd: string, paths: readonly string[]) {
  const calls: RecordedCall[] = [];
  const client = new RawClient(etcd);
  const server = new Server();
  const identity = (bytes: Buffer) => bytes;
  for (const path of paths)
    server.register<Buffer, Buffer>(
      path,
      async (
        { request }: { request: Buffer },
        respond: (error: object | null, bytes?: Buffer) => void,
      ) => {
        const outcome = await client.call(path, request);
        calls.push({
          path,
          request: request.toString('hex'),
          response: toRecordedResponse(outcome),
        });
        if ('bytes' in outcome) respond(null, outcome.bytes);
        else respond(outcome);
      },
      identity,
      identity,
      'unary',
    );
  const port = await new Promise<number>((resolve, reject) =>
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (error, bound) =>
      error ? reject(error) : resolve(bound),
    ),
  );
  const close = () => {
    client.close();
    server.forceShutdown();
  };
  return { address: `127.0.0.1:${port}`, calls, close };
}

function toRecordedResponse(outcome: RawOutcome): RecordedCall['response'] {
  return 'bytes' in outcome ? outcome.bytes.toString('hex') : outcome;
}
