import type { handleUnaryCall, Server, ServerDuplexStream } from '@grpc/grpc-js';
import type { Message, MessageInit, MessageName } from '../protobuf/message-types.ts';
import { readMessage } from '../protobuf/read-message.ts';
import { writeMessage } from '../protobuf/write-message.ts';
import type { RequestContext } from '../request-context.ts';
import { requestTooLargeError } from '../rpc-error.ts';
import { forEachMessage } from './for-each-message.ts';
import { kvService } from './key-values.ts';
import { keepAlive, leaseService } from './leases.ts';
import { maintenanceService } from './maintenance.ts';
import { clusterService } from './members.ts';
import { sendSnapshot } from './snapshot-stream.ts';
import type { AnyUnary } from './unary.ts';
import { authService } from './users.ts';
import { WatchStream } from './watch-stream.ts';

/** The same as etcd's default. */
const maxRequestBytes = 1.5 * 2 ** 20;

const services: Readonly<Record<string, Readonly<Record<string, AnyUnary>>>> = {
  KV: kvService,
  Lease: leaseService,
  Maintenance: maintenanceService,
  Cluster: clusterService,
  Auth: authService,
};

/** Registers all methods of etcd's API on a gRPC server. */
export function registerMethods(server: Server, createContext: () => RequestContext): void {
  for (const [service, methods] of Object.entries(services)) {
    for (const [name, method] of Object.entries(methods)) {
      const [write] = createCodec(method.request, method.response);
      const handler = createUnaryHandler(method, createContext);
      server.register(getMethodPath(service, name), handler, write, (bytes) => bytes, 'unary');
    }
  }
  const keepAliveCodec = createCodec('LeaseRequest', 'LeaseResponse');
  const keepAliveHandler = createStreamHandler<'LeaseRequest', 'LeaseResponse'>((stream) =>
    forEachMessage<Message<'LeaseRequest'>>(stream, async ({ id }) => {
      stream.write(await keepAlive(id, createContext()));
    }),
  );
  server.register(
    getMethodPath('Lease', 'LeaseKeepAlive'),
    keepAliveHandler,
    ...keepAliveCodec,
    'bidi',
  );
  const watchCodec = createCodec('WatchRequest', 'WatchResponse');
  const watchHandler = createStreamHandler<'WatchRequest', 'WatchResponse'>((stream) =>
    new WatchStream(stream, createContext).serve(),
  );
  server.register(getMethodPath('Watch', 'Watch'), watchHandler, ...watchCodec, 'bidi');
  const snapshotCodec = createCodec('Empty', 'SnapshotResponse');
  const snapshotHandler = createStreamHandler<'Empty', 'SnapshotResponse'>((stream) =>
    sendSnapshot(stream, createContext()),
  );
  server.register(
    getMethodPath('Maintenance', 'Snapshot'),
    snapshotHandler,
    ...snapshotCodec,
    'serverStream',
  );
}

function getMethodPath(service: string, method: string): string {
  return `/etcdserverpb.${service}/${method}`;
}

/** Returns a method's response serializer and request deserializer. */
function createCodec<Request extends MessageName, Response extends MessageName>(
  request: Request,
  response: Response,
) {
  const write = (message: MessageInit<Response>) => writeMessage(response, message);
  const read = (bytes: Buffer) => readMessage(request, bytes);
  return [write, read] as const;
}

function createUnaryHandler(
  method: AnyUnary,
  createContext: () => RequestContext,
): handleUnaryCall<Buffer, object> {
  return async ({ request: bytes }, respond) => {
    const context = createContext();
    try {
      if (bytes.length > maxRequestBytes) throw requestTooLargeError();
      const request = readMessage(method.request, bytes) as never;
      const response = await method.handle(request, context);
      respond(null, { header: context.header, ...response });
    } catch (error) {
      respond(error as Error);
    }
  };
}

/** Creates a handler that serves a stream until the client ends it or an error occurs. */
function createStreamHandler<Request extends MessageName, Response extends MessageName>(
  serve: (stream: ServerDuplexStream<Message<Request>, MessageInit<Response>>) => Promise<void>,
) {
  return async (stream: ServerDuplexStream<Message<Request>, MessageInit<Response>>) => {
    try {
      await serve(stream);
      stream.end();
    } catch (error) {
      stream.emit('error', error);
    }
  };
}
