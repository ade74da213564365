import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

export const binary = process.env.KUBE_SCHEDULER || 'kube-scheduler';
const version = 'v1.34.3';
/** All scenarios together take the scheduler minutes on a busy machine. */
export const timeoutMs = 900_000;

/** Returns the reason why the real scheduler can't be started here, or undefined if it can. */
export function findMissingScheduler(): string | undefined {
  const { stdout } = spawnSync(binary, ['--version'], { encoding: 'utf8' });
  if (stdout?.includes(version)) return undefined;
  return `${binary} ${version} is missing. Run scripts/install-programs.sh on a machine with micromamba, or set KUBE_SCHEDULER to the program.`;
}

/** Runs the real kube-scheduler until `isDone` resolves to true. */
export async function runScheduler(
  kubeconfig: string,
  isDone: () => Promise<boolean>,
): Promise<void> {
  const scheduler = spawn(binary, [`--config=${writeConfig(kubeconfig)}`, '--secure-port=0'], {
    env: { PATH: process.env.PATH },
    stdio: ['ignore', 'ignore', 'pipe'],
    timeout: timeoutMs,
  });
  const log = text(scheduler.stderr);
  const exit = once(scheduler, 'exit');
  try {
    while (!(await isDone())) {
      if (await Promise.race([exit, setTimeout(2000)]))
        throw new Error(
          `${binary} did not finish. Its log ends with:\n${(await log).slice(-2000)}`,
        );
    }
  } finally {
    scheduler.kill('SIGKILL');
    await exit;
  }
}

function writeConfig(kubeconfig: string): string {
  const path = join(dirname(kubeconfig), 'scheduler.json');
  const config = {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    clientConnection: { kubeconfig, qps: -1 },
    leaderElection: { leaderElect: false },
    profiles: [
      {
        plugins: { postFilter: { disabled: [{ name: '*' }] } },
        // On a busy machine, a search that timed out would look like one that failed.
        pluginConfig: [{ name: 'DynamicResources', args: { filterTimeout: '0s' } }],
      },
    ],
  };
  writeFileSync(path, JSON.stringify(config));
  return path;
}
