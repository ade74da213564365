import { get } from 'node:http';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';

/** Connects a built-in server to a Service or Pod, with or without isolation. */
export async function connectToPeer(host: string, port: number): Promise<Socket> {
  // Loaded lazily to save memory, because few servers make outgoing requests.
  return (await import('../clients/connect-host.ts')).connectHost(host, port);
}

/** Fetches the body of an `http://` URL. */
export async function fetchText(address: string, signal?: AbortSignal): Promise<string> {
  const url = new URL(address);
  const socket = await connectToPeer(url.hostname, Number(url.port || 80));
  return new Promise<string>((resolve, reject) => {
    const options = { createConnection: () => socket, headers: { host: url.host }, signal };
    get(url, options, (response) => resolve(text(response))).on('error', reject);
  }).finally(() => socket.destroy());
}
