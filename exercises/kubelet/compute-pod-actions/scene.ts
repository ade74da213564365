import { type ActionsCall, type Scene, type Stage, webSpec, wordActions } from '#scene';

const script = 'sleep 3; exit 1';

/** A container starts, dies, and starts again. */
export const scene: Scene = {
  listens: { 'kubelet/compute-pod-actions': ['computePodActions'] },
  async play(stage) {
    await stage.step(
      'The scene creates a Pod whose container crashes after three seconds.',
      `kubectl run shaky --image=busybox -- sh -c '${script}'`,
    );
    const spec = webSpec({ name: 'shaky', image: 'busybox', command: ['sh', '-c', script] });
    await stage.cluster.create('pods', { metadata: { name: 'shaky' }, spec });
    await showAt(stage, undefined, 'The Pod is new, so the kubelet starts a real process.');
    await showAt(stage, 'Running', 'All is as it should be, so the kubelet leaves it alone.');
    await showAt(stage, 'Exited', 'The restart policy is Always, so the kubelet starts it again.');
    stage.seen(`The Pod shows RESTARTS ${await awaitRestart(stage)}.`);
    return 'The kubelet of each node now asks your function what to start and what to stop.';
  },
};

/** The first call in which the newest run of the container has this state. */
async function showAt(stage: Stage, state: string | undefined, meaning: string): Promise<void> {
  await stage.show('computePodActions', (call: ActionsCall) =>
    call.args[1].containers[0]?.state === state ? wordActions(call, meaning) : undefined,
  );
}

function awaitRestart(stage: Stage): Promise<number> {
  return stage.until('the restart of the container', async () => {
    const [pod] = await stage.cluster.list('pods');
    return pod?.status?.containerStatuses?.[0]?.restartCount || undefined;
  });
}
