import { text } from 'node:stream/consumers';
import type { ContainerRequest, ContainerResponse } from '../../goals/engine/goal-cluster.ts';
import { findIsolation } from '../../runtime/isolation/find-isolation.ts';
import type { ClusterMachines } from '../cluster-machines.ts';

/** Keeps a hung command from blocking a goal's check forever. */
const execTimeoutMs = 10_000;

/**
 * Runs a command in a container or reads its log. This bypasses the apiserver, so a goal's
 * admission webhook can't reject it.
 */
export async function accessContainer(
  machines: ClusterMachines,
  { at, command }: ContainerRequest,
): Promise<ContainerResponse> {
  const isConfined = findIsolation().isAvailable;
  try {
    const machine = machines.find(at.node);
    if (!machine) throw new Error('the Pod has no node');
    if (!command) {
      const logOptions = { follow: false, previous: false, timestamps: false, tailLines: 1000 };
      const output = await text(await machine.readLog({ to: 'log', at, ...logOptions }));
      return { exitCode: 0, output, errors: '', isConfined };
    }
    const streams = { stdin: false, stdout: true, stderr: true, tty: false };
    const session = await machine.openTerminal({ to: 'exec', at, command, ...streams });
    const timer = setTimeout(() => session.kill(), execTimeoutMs);
    const [output, errors, exitCode] = await Promise.all([
      text(session.stdout),
      text(session.stderr),
      session.exitCode,
    ]).finally(() => clearTimeout(timer));
    return { exitCode, output, errors, isConfined };
  } catch (error) {
    return { exitCode: null, output: '', errors: (error as Error).message, isConfined };
  }
}
