import { readFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { closedPort } from '../shim/port-redirects.ts';
import type { PodProcess } from './pod-process.ts';
import { createTreeReader } from './process-usage.ts';

/** Linux walks all of the host's connections for each look, so the looks get rarer and then stop. */
const delaysMs = [250, 250, 500, 1000, 2000, 4000, 8000, 15_000, 30_000];
/** A row of /proc/net/tcp for a listening socket. Its local port is in hexadecimal. */
const listeningRow = /^ *\d+: \w+:(\w{4}) \w+:0000 0A /gm;

/**
 * Waits until a Pod's programs listen on TCP ports, and returns those. Returns none if they haven't
 * after about a minute.
 */
export async function awaitListeningPorts(pod: PodProcess): Promise<number[]> {
  for (const delayMs of delaysMs) {
    await pause(delayMs, undefined, { ref: false });
    if (!pod.isAlive) break;
    // The first process is outside the Pod's network.
    const pid = createTreeReader()(pod.pid!).at(-1)?.pid;
    const read = (name: string) => readFile(`/proc/${pid}/net/${name}`, 'latin1').catch(() => '');
    const rows = `${await read('tcp')}${await read('tcp6')}`.matchAll(listeningRow);
    const ports = Array.from(rows, ([, hex]) => Number.parseInt(hex!, 16));
    const ownPorts = ports.filter((port) => port < closedPort);
    if (ownPorts.length > 0) return ownPorts;
  }
  return [];
}
