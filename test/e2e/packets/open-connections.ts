import { join } from 'node:path';
import { NetnsSandbox } from './netns-sandbox.ts';
import { buildNetwork, type Host, pods } from './network.ts';
import type { Call } from './possible-outcomes.ts';
import { podPort } from './services.ts';

/**
 * Loads the rules into a real kernel, opens all connections, and returns each call's outcomes in
 * order.
 */
export async function openConnections(
  rules: string,
  calls: readonly Call[],
): Promise<Map<Call, string[]>> {
  const sandbox = await NetnsSandbox.open();
  try {
    await buildNetwork(sandbox);
    await sandbox.run(onHost('node', 'iptables-restore'), rules);
    await Promise.all(
      pods.map((pod) =>
        sandbox.start(onHost(pod, ...scriptCommand('server'), pod, String(podPort))),
      ),
    );
    const hosts = [...new Set(calls.map(({ from }) => from))];
    const outcomesByHost = await Promise.all(
      hosts.map(async (host) => {
        const hostCalls = calls.filter(({ from }) => from === host);
        const output = await sandbox.run(
          onHost(host, ...scriptCommand('connect')),
          JSON.stringify(hostCalls),
        );
        const outcomes: string[][] = JSON.parse(output);
        return hostCalls.map((call, i) => [call, outcomes[i]!] as const);
      }),
    );
    return new Map(outcomesByHost.flat());
  } finally {
    await sandbox.close();
  }
}

/** Wraps a command so that it runs in a host's network namespace. */
export function onHost(host: Host, ...command: string[]): string[] {
  return ['ip', 'netns', 'exec', host, ...command];
}

/** Returns the command that runs a script from `programs/`. */
export function scriptCommand(name: string): string[] {
  return [process.execPath, join(import.meta.dirname, `programs/${name}.mjs`)];
}
