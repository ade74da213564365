import { type IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { ApiError, badRequest } from 'course/kit';
import type { PodConnection, ProxyConnection } from '../../kubernetes/http/pod-connection.ts';
import type { WebRequest } from '../../kubernetes/http/web-request.ts';
import type { Machine } from '../../runtime/machine.ts';
import type { OpenStreams } from './open-streams.ts';
import { proxyToPod } from './proxy-to-pod.ts';
import { readHead, readRequest } from './read-request.ts';
import { type HttpReply, sendError, sendReply, sendStream } from './send-reply.ts';
import { connectContainer, isWebSocket, sendLog, type Upgrade } from './upgrade.ts';

/** The request handler, plus the access to machines and Pods that its replies may need. */
export interface ServerContext {
  handle(request: WebRequest): Promise<HttpReply>;
  /** Returns a node's machine, or undefined if it's unreachable. */
  getMachine(node: string): Machine | undefined;
  /** Connects to a Pod. */
  dial(address: string, port: number): Promise<Duplex>;
  readonly openStreams: OpenStreams;
}

/** Serves one HTTP request. */
export async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  context: ServerContext,
): Promise<void> {
  try {
    const webRequest = await readRequest(request);
    const reply = await context.handle(webRequest);
    if (reply.connect?.to !== 'page') await send(response, reply, context);
    else {
      const { method, headers } = request;
      const clientRequest = { method: method!, headers, body: webRequest.body };
      await proxyToPod(clientRequest, response, reply.connect, context.dial);
    }
  } catch (error) {
    sendError(response, error);
  }
}

/** Serves a request to upgrade the connection to another protocol. */
export async function serveUpgrade(upgrade: Upgrade, context: ServerContext): Promise<void> {
  const { request, socket } = upgrade;
  socket.on('error', () => socket.destroy());
  context.openStreams.add(socket, () => socket.destroy());
  // Buffers a plain HTTP response until `respondOn` gives it the socket.
  const response = new ServerResponse(request);
  try {
    const reply = await context.handle(readHead(request));
    const { connect } = reply;
    if (connect && connect.to !== 'log' && connect.to !== 'page') {
      connectContainer(upgrade, connect, requireMachine(connect, context));
      return;
    }
    if (connect?.to === 'log' && isWebSocket(request)) {
      await sendLog(upgrade, connect, requireMachine(connect, context));
      return;
    }
    await send(response, reply, context);
  } catch (error) {
    sendError(response, error);
  }
  respondOn(socket, response);
}

async function send(
  response: ServerResponse,
  reply: HttpReply,
  context: ServerContext,
): Promise<void> {
  const { connect } = reply;
  if (connect === undefined) sendReply(response, reply, context.openStreams);
  else if (connect.to === 'log') {
    const log = await requireMachine(connect, context).readLog(connect);
    sendStream(response, reply, log, context.openStreams);
  } else throw badRequest('Upgrade request required');
}

function requireMachine(
  { at }: Exclude<PodConnection, ProxyConnection>,
  { getMachine }: ServerContext,
): Machine {
  const machine = getMachine(at.node);
  if (machine) return machine;
  const message = `error dialing backend: dial tcp ${at.node}:10250: connect: no route to host`;
  throw new ApiError({ code: 500, message });
}

/** Sends the response on the socket, then closes the connection. */
function respondOn(socket: Duplex, response: ServerResponse): void {
  response.shouldKeepAlive = false;
  response.once('finish', () => socket.end());
  if (socket.destroyed) response.emit('close');
  else response.assignSocket(socket as Socket);
}
