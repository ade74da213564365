import { get } from 'node:http';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';

/** Connects a supplied server with a Service or a Pod, with and without walls. */
export async function connectOther(host: string, port: number): Promise<Socket> {
  // Few servers call others, and it costs memory.
  return (await import('../clients/connect-host.ts')).connectHost(host, port);
}

/** The page at an `http://` address. */
export async function readPage(address: string, signal?: AbortSignal): Promise<string> {
  const url = new URL(address);
  const socket = await connectOther(url.hostname, Number(url.port || 80));
  return new Promise<string>((resolve, reject) => {
    const options = { createConnection: () => socket, headers: { host: url.host }, signal };
    get(url, options, (response) => resolve(text(response))).on('error', reject);
  }).finally(() => socket.destroy());
}
