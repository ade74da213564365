import { once } from 'node:events';
import { WebSocket } from 'ws';
import type { Certificates } from '../servers/certificates/certificates.ts';

/** What a command in a container has printed, and how it has ended. */
export interface Executed {
  readonly stdout: string;
  readonly stderr: string;
  /** `Success`, or why it failed. */
  readonly status: string;
}

/** The first byte of each message. Upstream: apimachinery pkg/util/remotecommand/constants.go. */
const channels = { stdout: 1, stderr: 2, status: 3 };

/** Runs a command in a container, as `kubectl exec` does. The path has the command. */
export async function execute(
  port: number,
  certificates: Certificates,
  path: string,
): Promise<Executed> {
  const said = new Map<number, string>();
  for (const data of await receiveAll(port, certificates, path, 'v5.channel.k8s.io')) {
    const channel = data[0]!;
    said.set(channel, (said.get(channel) ?? '') + data.subarray(1).toString());
  }
  const { status = 'nothing', message = '' } = JSON.parse(said.get(channels.status) ?? '{}');
  return {
    stdout: said.get(channels.stdout) ?? '',
    stderr: said.get(channels.stderr) ?? '',
    status: status === 'Success' ? status : message,
  };
}

/** All messages that come over a websocket until the server closes it. */
export async function receiveAll(
  port: number,
  { authority, admin }: Certificates,
  path: string,
  protocol: string,
): Promise<Buffer[]> {
  const socket = new WebSocket(`wss://127.0.0.1:${port}${path}`, protocol, {
    ca: authority,
    cert: admin.certificate,
    key: admin.key,
  });
  const messages: Buffer[] = [];
  socket.on('message', (data: Buffer) => messages.push(data));
  await once(socket, 'close');
  return messages;
}
