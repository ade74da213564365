import type { Socket } from 'node:net';
import { connectAddress } from './connect-address.ts';
import { lookUpHost } from './resolver.ts';

/** The first address of a name. Rejects with the code ENOTFOUND if it has none. */
export async function findAddress(host: string): Promise<string> {
  const [entry] = await lookUpHost(host);
  if (entry) return entry.address;
  throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' });
}

/** Connects with a Service, a Pod or anybody else, by name or address. */
export async function connectHost(host: string, port: number): Promise<Socket> {
  return connectAddress(await findAddress(host), port);
}
