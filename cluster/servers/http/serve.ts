import { type IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { ApiError, badRequest } from 'course/kit';
import type { PodConnection, ProxyConnection } from '../../kubernetes/http/pod-connection.ts';
import type { WebRequest } from '../../kubernetes/http/web-request.ts';
import type { Machine } from '../../runtime/machine.ts';
import type { Conversations } from './conversations.ts';
import { readHead, readRequest } from './read-request.ts';
import { relayPage } from './relay-page.ts';
import { type HttpAnswer, sendAnswer, sendError, sendStream } from './send-answer.ts';
import { connectContainer, isWebSocket, sendLog, type Upgrade } from './upgrade.ts';

/** Who answers requests, and what answers can lead to. */
export interface Attendance {
  answer(request: WebRequest): Promise<HttpAnswer>;
  /** The machine of a node; undefined when it cannot be reached. */
  machineOf(node: string): Machine | undefined;
  /** Connects with a Pod. */
  dial(address: string, port: number): Promise<Duplex>;
  readonly conversations: Conversations;
}

/** Answers one request. */
export async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  attendance: Attendance,
): Promise<void> {
  try {
    const read = await readRequest(request);
    const answer = await attendance.answer(read);
    if (answer.connect?.to !== 'page') await send(response, answer, attendance);
    else {
      const { method, headers } = request;
      const asked = { method: method!, headers, body: read.body };
      await relayPage(asked, response, answer.connect, attendance.dial);
    }
  } catch (error) {
    sendError(response, error);
  }
}

/** Answers a request of a client that wants to speak another protocol from then on. */
export async function serveUpgrade(upgrade: Upgrade, attendance: Attendance): Promise<void> {
  const { request, socket } = upgrade;
  socket.on('error', () => socket.destroy());
  attendance.conversations.add(socket, () => socket.destroy());
  // Keeps what is said in plain HTTP until it gets the connection.
  const response = new ServerResponse(request);
  try {
    const answer = await attendance.answer(readHead(request));
    const { connect } = answer;
    if (connect && connect.to !== 'log' && connect.to !== 'page') {
      connectContainer(upgrade, connect, reachMachine(connect, attendance));
      return;
    }
    if (connect?.to === 'log' && isWebSocket(request)) {
      await sendLog(upgrade, connect, reachMachine(connect, attendance));
      return;
    }
    await send(response, answer, attendance);
  } catch (error) {
    sendError(response, error);
  }
  respondOn(socket, response);
}

async function send(
  response: ServerResponse,
  answer: HttpAnswer,
  attendance: Attendance,
): Promise<void> {
  const { connect } = answer;
  if (connect === undefined) sendAnswer(response, answer, attendance.conversations);
  else if (connect.to === 'log') {
    const log = await reachMachine(connect, attendance).readLog(connect);
    sendStream(response, answer, log, attendance.conversations);
  } else throw badRequest('Upgrade request required');
}

function reachMachine(
  { at }: Exclude<PodConnection, ProxyConnection>,
  { machineOf }: Attendance,
): Machine {
  const machine = machineOf(at.node);
  if (machine) return machine;
  const message = `error dialing backend: dial tcp ${at.node}:10250: connect: no route to host`;
  throw new ApiError({ code: 500, message });
}

/** The connection ends with the answer. */
function respondOn(socket: Duplex, response: ServerResponse): void {
  response.shouldKeepAlive = false;
  response.once('finish', () => socket.end());
  if (socket.destroyed) response.emit('close');
  else response.assignSocket(socket as Socket);
}
