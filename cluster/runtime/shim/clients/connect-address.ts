import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { connect, type NetConnectOpts, type Socket } from 'node:net';
import { join } from 'node:path';
import { containerEnv } from '../container-env.ts';
import { gatewayFile } from '../gateway.ts';
import { findLeasedPort } from '../leased-port.ts';
import { findPodHome, inFolder, readPodFile } from './pod-files.ts';

/** Connects to an IP address from inside a Pod, even if the Pod has no network of its own. */
export async function connectAddress(host: string, port: number): Promise<Socket> {
  const home = findPodHome();
  if (!home) return openSocket({ host, port });
  const isLocal = host === '127.0.0.1' || host === findOwnAddress();
  if (isLocal && existsSync(join(home, String(port))))
    return inFolder(home, () => openSocket({ path: `./${port}` }));
  if (isLocal) return openSocket({ host: '127.0.0.1', port: findLeasedPort(home, port) ?? port });
  return isInCluster(host) ? connectViaGateway(home, host, port) : openSocket({ host, port });
}

/** Returns true for the address of a node, Pod or Service. */
export function isInCluster(address: string): boolean {
  return address.startsWith('127.') && address !== '127.0.0.1' && address !== '127.0.0.53';
}

function findOwnAddress(): string | undefined {
  return readPodFile('hosts').find((fields) => fields.includes(containerEnv.HOSTNAME ?? ''))?.[0];
}

async function connectViaGateway(home: string, address: string, port: number): Promise<Socket> {
  const socket = await inFolder(home, () => openSocket({ path: gatewayFile }));
  socket.write(`${address} ${port}`);
  await once(socket, 'readable');
  if (socket.read(1)) return socket;
  socket.destroy();
  throw Object.assign(new Error(`connect ECONNREFUSED ${address}:${port}`), {
    code: 'ECONNREFUSED',
  });
}

async function openSocket(options: NetConnectOpts): Promise<Socket> {
  const socket = connect({ ...options, allowHalfOpen: true });
  await once(socket, 'connect');
  return socket;
}

/** Returns the C library's message for an error code, like strerror(3). */
export function describeErrno({ code = '', message }: NodeJS.ErrnoException): string {
  const messages: Readonly<Record<string, string>> = {
    ECONNREFUSED: 'Connection refused',
    ECONNRESET: 'Connection reset by peer',
    EHOSTUNREACH: 'No route to host',
    ENETUNREACH: 'Network is unreachable',
    ETIMEDOUT: 'Connection timed out',
    EACCES: 'Permission denied',
    EEXIST: 'File exists',
    EISDIR: 'Is a directory',
    ENOENT: 'No such file or directory',
    EROFS: 'Read-only file system',
  };
  return messages[code] ?? message;
}
