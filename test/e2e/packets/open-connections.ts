import { join } from 'node:path';
import { Enclosure } from './enclosure.ts';
import { buildNetwork, type Host, pods } from './network.ts';
import type { Call } from './possible-ends.ts';
import { podPort } from './services.ts';

/** Gives these rules to a real node, opens all connections, and tells for each call how they ended, in order. */
export async function openConnections(
  rules: string,
  calls: readonly Call[],
): Promise<Map<Call, string[]>> {
  const enclosure = await Enclosure.open();
  try {
    await buildNetwork(enclosure);
    await enclosure.run(on('node', 'iptables-restore'), rules);
    await Promise.all(
      pods.map((pod) => enclosure.start(on(pod, ...program('server'), pod, String(podPort)))),
    );
    const hosts = [...new Set(calls.map(({ from }) => from))];
    const ends = await Promise.all(
      hosts.map(async (host) => {
        const own = calls.filter(({ from }) => from === host);
        const told = await enclosure.run(on(host, ...program('connect')), JSON.stringify(own));
        const endsOf: string[][] = JSON.parse(told);
        return own.map((call, i) => [call, endsOf[i]!] as const);
      }),
    );
    return new Map(ends.flat());
  } finally {
    await enclosure.close();
  }
}

function on(host: Host, ...command: string[]): string[] {
  return ['ip', 'netns', 'exec', host, ...command];
}

function program(name: string): string[] {
  return [process.execPath, join(import.meta.dirname, `programs/${name}.mjs`)];
}
