import type { Socket } from 'node:net';
import { connectAddress } from './connect-address.ts';
import { lookUpHost } from './resolver.ts';

/** Resolves a hostname to its first address. Rejects with ENOTFOUND if it has none. */
export async function findAddress(host: string): Promise<string> {
  const [entry] = await lookUpHost(host);
  if (entry) return entry.address;
  throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' });
}

/** Connects to a Service, Pod or any other host, by name or address. */
export async function connectHost(host: string, port: number): Promise<Socket> {
  return connectAddress(await findAddress(host), port);
}
