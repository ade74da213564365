import { text } from 'node:stream/consumers';
import type { InsideAnswer, InsideRequest } from '../../goals/engine/goal-cluster.ts';
import { findIsolation } from '../../runtime/isolation/find-isolation.ts';
import type { ClusterMachines } from '../cluster-machines.ts';

/** A command of a goal's check must not hold the check for ever. */
const patienceMs = 10_000;

/** Runs a command in a container, or reads its log. No webhook of a goal can refuse it, because the apiserver is not asked. */
export async function reachInside(
  machines: ClusterMachines,
  { at, command }: InsideRequest,
): Promise<InsideAnswer> {
  const isConfined = findIsolation().isAvailable;
  try {
    const machine = machines.find(at.node);
    if (!machine) throw new Error('the Pod has no node');
    if (!command) {
      const wish = { follow: false, previous: false, timestamps: false, tailLines: 1000 };
      const output = await text(await machine.readLog({ to: 'log', at, ...wish }));
      return { exitCode: 0, output, errors: '', isConfined };
    }
    const streams = { stdin: false, stdout: true, stderr: true, tty: false };
    const running = await machine.openTerminal({ to: 'exec', at, command, ...streams });
    const timer = setTimeout(() => running.kill(), patienceMs);
    const [output, errors, exitCode] = await Promise.all([
      text(running.stdout),
      text(running.stderr),
      running.exitCode,
    ]).finally(() => clearTimeout(timer));
    return { exitCode, output, errors, isConfined };
  } catch (error) {
    return { exitCode: null, output: '', errors: (error as Error).message, isConfined };
  }
}
