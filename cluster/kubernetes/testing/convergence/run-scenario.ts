import type { ClusterClient } from '../../../client/cluster-client.ts';
import type { SimulatedBackend } from '../../../client/simulated-backend.ts';
import { Chance } from './chance.ts';
import { Chaos, namespaces } from './chaos.ts';
import { findViolations } from './invariants.ts';
import { type Workload, workloadSpecs } from './manifests.ts';
import { Session } from './session.ts';
import type { TimedMachine } from './timed-machine.ts';

/** Long scenarios reach rare states. In short ones, later actions are less likely to hide a bug. */
const actionCounts = [10, 15, 25, 60];
/**
 * The time steps between two actions, in seconds. Most actions interrupt the previous one. The
 * longest pause is enough for a node to be declared lost.
 */
const pauses = [
  [],
  [],
  [],
  [0.1],
  [0.1],
  [1],
  [0.1, 1],
  [0.1, 1, 2],
  [1, 1, 2, 5],
  [5, 10, 10, 10, 10, 10],
];
/** Longer than the longest backoff, which is the 1,000 seconds of a work queue. */
const timeoutSeconds = 1800;
const pollSeconds = 50;
const stepSeconds = 10;

/**
 * Disrupts a new cluster at random, reverts the faults and then deletes the namespaces. Throws
 * unless the cluster converges after each of the last two steps.
 */
export async function runScenario(
  client: ClusterClient<SimulatedBackend<TimedMachine>>,
  seed: number,
): Promise<void> {
  const session = new Session(client);
  const chance = new Chance(seed);
  // A scenario with few kinds of workloads hits each of them more often. Consecutive seeds cover all kinds.
  const kinds = Object.keys(workloadSpecs) as Workload[];
  // Jobs come up most often, because only their Pods have finalizers.
  const secondKind = chance.pick(['jobs', chance.pick(kinds)]);
  const chaos = new Chaos(session, chance, [kinds[seed % kinds.length]!, secondKind]);
  try {
    await chaos.setUp();
    for (let remaining = chance.pick(actionCounts); remaining > 0; remaining--) {
      await chaos.act();
      for (const seconds of chance.pick(pauses)) await session.step(seconds);
    }
    // A later action often frees a stuck Pod by accident, so these deletions come last.
    for (const pod of await session.list('pods')) {
      if (chance.pick([true, false])) await session.delete('pods', pod);
    }
    session.note('LIFT ALL FAULTS');
    await chaos.revertFaults();
    await waitForConvergence(session);
    for (const name of namespaces) await session.delete('namespaces', { metadata: { name } });
    await waitForConvergence(session);
  } catch (cause) {
    const message = `Seed ${seed} failed. To run it again, set CONVERGENCE_SEEDS=${seed}.`;
    const report = [message, (cause as Error).message, '', 'Actions:', ...session.log];
    throw new Error(report.join('\n'), { cause });
  }
}

async function waitForConvergence(session: Session): Promise<void> {
  let violations: string[] = [];
  for (let waited = 0; waited < timeoutSeconds; waited += pollSeconds) {
    for (let step = 0; step < pollSeconds / stepSeconds; step++) await session.step(stepSeconds);
    await releaseDeletedClaims(session);
    const [failure] = session.backend.failures;
    if (failure) throw new Error(`${failure.component} crashed: ${failure.error}`);
    violations = await findViolations(session);
    if (violations.length === 0) return;
  }
  throw new Error([`After ${timeoutSeconds} seconds:`, ...violations].join('\n'));
}

/** As in Kubernetes, a deleted claim remains until the Pod that uses it is deleted. */
async function releaseDeletedClaims(session: Session): Promise<void> {
  for (const { metadata } of await session.list('persistentvolumeclaims')) {
    const pod = { namespace: metadata.namespace, name: metadata.name.replace(/^data-/, '') };
    if (metadata.deletionTimestamp) await session.delete('pods', { metadata: pod });
  }
}
