// A new user without bubblewrap plays the first checkpoint, runs a tutorial's Pod, and answers the
// question in an 80x24 terminal.
import { describe, expect, it, onTestFinished } from 'vitest';
import { findOnPath } from '../../../grader/sandbox/host.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { LessonCluster } from './lesson-cluster.ts';
import { cliPath } from './lesson-command.ts';

const kubectl = (await findClients(newest))?.kubectl ?? '';
const hasTools = kubectl !== '' && Boolean(findOnPath('tmux'));
if (!hasTools) reportSkipped('consent to unisolated Pods, because kubectl or tmux is missing');

const tmux = 'SHELL=/bin/sh tmux -S "$HOME/tmux"';
const question = 'Allow this for all Pods in this workspace? (y/N)';
const waiting = 'busybox 0/1 CreateContainerConfigError…';

/** Runs a command until it has printed these lines. */
type Run = (command: string, ...shows: string[]) => Promise<void>;

function startCluster(): Run {
  const cluster = new LessonCluster(kubectl, false, false);
  onTestFinished(async () => {
    await cluster.runSteps([{ command: `${tmux} kill-server || true`, shows: [] }]);
    cluster.close();
  });
  return async (command, ...shows) =>
    expect(await cluster.runSteps([{ command, shows }])).toBeNull();
}

async function runInTerminal(run: Run, args: string, ...shows: string[]): Promise<void> {
  const command = `"${process.execPath}" "${cliPath}" cluster ${args}; sleep 300`;
  await run(`${tmux} new-session -d -x 80 -y 24 '${command}'`);
  await expectScreen(run, ...shows);
}

function expectScreen(run: Run, ...shows: string[]): Promise<void> {
  const capture = `${tmux} capture-pane -p`;
  return run(
    `until ${capture} | grep -qF "${shows.at(-1)}"; do sleep 0.2; done; ${capture}`,
    ...shows,
  );
}

async function playFirstCheckpoint(run: Run): Promise<void> {
  await run('npx course cluster goal observatory --no-wait');
  await run(
    'kubectl -n observatory set resources deployment observatory -c camera --requests=ephemeral-storage=26260Mi',
  );
  await run('kubectl -n observatory rollout status deployment observatory');
  await run('npx course cluster goal observatory --check && echo reached', 'reached');
}

async function startTutorialPod(run: Run): Promise<void> {
  await run(
    `kubectl run busybox --image=busybox -- sh -c 'echo hello; sleep 3600'`,
    'Warning: …only start with your consent…npx course cluster up',
  );
  await run('kubectl get pods', waiting);
  await run('kubectl get events', '…waiting for your consent…--allow-unisolated…');
}

describe.skipIf(!hasTools)('without bubblewrap', () => {
  it('agreeing starts the waiting Pod and debug container', async () => {
    const run = startCluster();
    await playFirstCheckpoint(run);
    await startTutorialPod(run);
    await run('kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
    await run('kubectl debug web -c debug --image=busybox --profile=general -- echo debugging');
    await run('kubectl get pod web -o yaml', '…waiting for your consent…');
    await runInTerminal(run, 'up', '2 Pods are waiting for your consent.', question);
    await run(`${tmux} send-keys y Enter`);
    await expectScreen(
      run,
      "This workspace's Pods may now run commands as you. Any waiting ones will start.",
    );
    await run('kubectl get pods', 'busybox 1/1 Running 0 …');
    await run('kubectl logs busybox', 'hello');
    await run('kubectl logs web -c debug', 'debugging');
  });

  it("after declining, only the course's Pods start until the flag is given", async () => {
    const run = startCluster();
    await startTutorialPod(run);
    await runInTerminal(run, 'up', '1 Pod is waiting for your consent.', question);
    await run(`${tmux} send-keys n Enter`);
    await expectScreen(run, 'npx course cluster up --allow-unisolated');
    await playFirstCheckpoint(run);
    await run('npx course cluster goal glassworks --no-wait');
    await run('kubectl get pods -n glassworks', 'kiln 2/2 Running…');
    await run('kubectl get pods', waiting);
    await run('npx course cluster up --allow-unisolated');
    await run('kubectl logs busybox', 'hello');
  });

  it("the checks' Pods need no consent", async () => {
    await startCluster()('npx course cluster check --only auth && echo passed all', 'passed all');
  });

  it('a drill asks before it starts', async () => {
    await runInTerminal(startCluster(), 'drill', question);
  });
});
