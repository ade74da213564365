import type { handleUnaryCall, Server, ServerDuplexStream } from '@grpc/grpc-js';
import type { Draft, Message, MessageName } from '../protobuf/message-types.ts';
import { readMessage } from '../protobuf/read-message.ts';
import { writeMessage } from '../protobuf/write-message.ts';
import type { Question } from '../question.ts';
import { refuseSize } from '../refusal.ts';
import { keyValues } from './key-values.ts';
import { keepAlive, leases } from './leases.ts';
import { maintenance } from './maintenance.ts';
import { members } from './members.ts';
import { sendSnapshot } from './snapshot-stream.ts';
import { takeEach } from './take-each.ts';
import type { AnyUnary } from './unary.ts';
import { users } from './users.ts';
import { WatchStream } from './watch-stream.ts';

/** In bytes. etcd's own default. */
const largestRequest = 1.5 * 2 ** 20;

const services: Readonly<Record<string, Readonly<Record<string, AnyUnary>>>> = {
  KV: keyValues,
  Lease: leases,
  Maintenance: maintenance,
  Cluster: members,
  Auth: users,
};

/** Lets a server answer all methods of etcd's API. */
export function registerMethods(server: Server, newQuestion: () => Question): void {
  for (const [service, methods] of Object.entries(services))
    for (const [name, method] of Object.entries(methods)) {
      const [write] = codecOf(method.request, method.response);
      const answer = answerOnce(method, newQuestion);
      server.register(pathOf(service, name), answer, write, (bytes) => bytes, 'unary');
    }
  const alive = codecOf('LeaseRequest', 'LeaseResponse');
  const keepAll = answerStream<'LeaseRequest', 'LeaseResponse'>((stream) =>
    takeEach<Message<'LeaseRequest'>>(stream, async ({ id }) => {
      stream.write(await keepAlive(id, newQuestion()));
    }),
  );
  server.register(pathOf('Lease', 'LeaseKeepAlive'), keepAll, ...alive, 'bidi');
  const watching = codecOf('WatchRequest', 'WatchResponse');
  const watch = answerStream<'WatchRequest', 'WatchResponse'>((stream) =>
    new WatchStream(stream, newQuestion).serve(),
  );
  server.register(pathOf('Watch', 'Watch'), watch, ...watching, 'bidi');
  const saving = codecOf('Empty', 'SnapshotResponse');
  const save = answerStream<'Empty', 'SnapshotResponse'>((stream) =>
    sendSnapshot(stream, newQuestion()),
  );
  server.register(pathOf('Maintenance', 'Snapshot'), save, ...saving, 'serverStream');
}

function pathOf(service: string, method: string): string {
  return `/etcdserverpb.${service}/${method}`;
}

/** How a response becomes bytes, and bytes a request. */
function codecOf<Request extends MessageName, Response extends MessageName>(
  request: Request,
  response: Response,
) {
  const write = (message: Draft<Response>) => writeMessage(response, message);
  const read = (bytes: Buffer) => readMessage(request, bytes);
  return [write, read] as const;
}

function answerOnce(
  method: AnyUnary,
  newQuestion: () => Question,
): handleUnaryCall<Buffer, object> {
  return async ({ request: bytes }, respond) => {
    const question = newQuestion();
    try {
      if (bytes.length > largestRequest) throw refuseSize();
      const request = readMessage(method.request, bytes) as never;
      const response = await method.answer(request, question);
      respond(null, { header: question.header, ...response });
    } catch (error) {
      respond(error as Error);
    }
  };
}

/** Serves a stream until its client has said all, or something fails. */
function answerStream<Request extends MessageName, Response extends MessageName>(
  serve: (stream: ServerDuplexStream<Message<Request>, Draft<Response>>) => Promise<void>,
) {
  return async (stream: ServerDuplexStream<Message<Request>, Draft<Response>>) => {
    try {
      await serve(stream);
      stream.end();
    } catch (error) {
      stream.emit('error', error);
    }
  };
}
