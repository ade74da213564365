import { once } from 'node:events';
import { WebSocket } from 'ws';
import type { Certificates } from '../servers/certificates/certificates.ts';

/** The output and outcome of a command that ran in a container. */
export interface ExecResult {
  readonly stdout: string;
  readonly stderr: string;
  /** `Success`, or the error message. */
  readonly status: string;
}

/**
 * The first byte of each message identifies its channel. Upstream: apimachinery
 * pkg/util/remotecommand/constants.go.
 */
const channels = { stdout: 1, stderr: 2, status: 3 };

/**
 * Runs a command in a container, like `kubectl exec`. The command is in the query string of `path`.
 */
export async function execInContainer(
  port: number,
  certificates: Certificates,
  path: string,
): Promise<ExecResult> {
  const output = new Map<number, string>();
  for (const data of await receiveAll(port, certificates, path, 'v5.channel.k8s.io')) {
    const channel = data[0]!;
    output.set(channel, (output.get(channel) ?? '') + data.subarray(1).toString());
  }
  const { status = 'nothing', message = '' } = JSON.parse(output.get(channels.status) ?? '{}');
  return {
    stdout: output.get(channels.stdout) ?? '',
    stderr: output.get(channels.stderr) ?? '',
    status: status === 'Success' ? status : message,
  };
}

/** Returns all messages received over a WebSocket until the server closes it. */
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
