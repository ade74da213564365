import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { connect, type NetConnectOpts, type Socket } from 'node:net';
import { join } from 'node:path';
import { gatewayFile } from '../gateway.ts';
import { findLeasedPort } from '../leased-port.ts';
import { findPodHome, inFolder, readPodFile } from './pod-files.ts';

/** Connects with an address as a program in a Pod does, also where the Pod has no network of its own. */
export async function connectAddress(host: string, port: number): Promise<Socket> {
  const home = findPodHome();
  if (!home) return open({ host, port });
  const isOwn = host === '127.0.0.1' || host === findOwnAddress();
  if (isOwn && existsSync(join(home, String(port))))
    return inFolder(home, () => open({ path: `./${port}` }));
  if (isOwn) return open({ host: '127.0.0.1', port: findLeasedPort(home, port) ?? port });
  return isInCluster(host) ? passGateway(home, host, port) : open({ host, port });
}

/** Whether an address is that of a node, a Pod or a Service. */
export function isInCluster(address: string): boolean {
  return address.startsWith('127.') && address !== '127.0.0.1' && address !== '127.0.0.53';
}

function findOwnAddress(): string | undefined {
  return readPodFile('hosts').find((words) => words.includes(process.env.HOSTNAME ?? ''))?.[0];
}

async function passGateway(home: string, address: string, port: number): Promise<Socket> {
  const socket = await inFolder(home, () => open({ path: gatewayFile }));
  socket.write(`${address} ${port}`);
  await once(socket, 'readable');
  if (socket.read(1)) return socket;
  socket.destroy();
  throw Object.assign(new Error(`connect ECONNREFUSED ${address}:${port}`), {
    code: 'ECONNREFUSED',
  });
}

async function open(place: NetConnectOpts): Promise<Socket> {
  const socket = connect({ ...place, allowHalfOpen: true });
  await once(socket, 'connect');
  return socket;
}

/** The words of the C library for what has gone wrong with a connection. */
export function describeFailure({ code = '', message }: NodeJS.ErrnoException): string {
  const words: Readonly<Record<string, string>> = {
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
  return words[code] ?? message;
}
