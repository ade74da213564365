import type { Container, PodSpec } from 'course/kit';
import { type Mismatch, msg, type Phrase, type Scene, type Stage, t } from '#scene';
import { createSandbox, endPod, start, stop } from './scene/actions.ts';
import { functionName, type PodScenario, PodTracker } from './scene/pod-tracker.ts';

const exitingContainer = (name: string, code: number): Container => ({
  name,
  image: 'busybox',
  command: ['sh', '-c', `sleep 2; exit ${code}`],
});
const app = { name: 'app', image: 'web' };
/**
 * Maps a Pod's observed state to the actions expected in it. `new` means that it has no sandbox or
 * containers yet.
 */
const startupActions = { new: [createSandbox, start('app')], 'app runs': [] };
const initActions = { new: [createSandbox, start('setup')], 'setup runs': [] };

/**
 * Builds the scenario of a Pod whose container exits with `code`, after which `actions` are
 * expected.
 */
function exitScenario(
  name: string,
  restartPolicy: PodSpec['restartPolicy'],
  code: number,
  actions: Phrase[],
) {
  const spec = { restartPolicy, containers: [exitingContainer('app', code)] };
  const keyState = `app exited with ${code}`;
  const runs = actions.includes(endPod) ? 1 : 2;
  return {
    name,
    spec,
    step: 1,
    keyState,
    runs,
    expectedActions: { ...startupActions, [keyState]: actions },
  } satisfies PodScenario;
}

const exitScenarios: PodScenario[] = [
  {
    ...exitScenario('shaky', 'OnFailure', 1, [start('app')]),
    explanation: msg('The container restarts.'),
  },
  { ...exitScenario('job', 'OnFailure', 0, [endPod]), explanation: msg('The Pod has finished.') },
  exitScenario('loop', 'Always', 0, [start('app')]),
  exitScenario('once', 'Never', 1, [endPod]),
];

const imageChangeScenario: PodScenario = {
  name: 'web',
  step: 2,
  spec: { containers: [app] },
  expectedActions: { ...startupActions, 'app runs an old image': [stop('app'), start('app')] },
  keyState: 'app runs an old image',
  explanation: msg('The Pod stays, and its container is replaced.'),
  runs: 2,
};

const initScenarios: PodScenario[] = [
  {
    name: 'ready',
    step: 4,
    spec: { initContainers: [exitingContainer('setup', 0)], containers: [app] },
    expectedActions: {
      ...initActions,
      'setup exited with 0': [start('app')],
      'setup exited with 0, app runs': [],
    },
    keyState: 'setup exited with 0',
    explanation: msg('The init container has finished.'),
    runs: 2,
  },
  {
    name: 'stuck',
    step: 4,
    spec: { initContainers: [exitingContainer('setup', 1)], containers: [app] },
    expectedActions: { ...initActions, 'setup exited with 1': [start('setup')] },
    keyState: 'setup exited with 1',
    explanation: msg('The app container has to wait.'),
    runs: 2,
  },
];

const sidecarScenario: PodScenario = {
  name: 'pair',
  step: 5,
  spec: {
    initContainers: [{ ...exitingContainer('side', 1), restartPolicy: 'Always' }],
    containers: [app],
  },
  expectedActions: {
    new: [createSandbox, start('side')],
    'side runs': [start('app')],
    'side runs, app runs': [],
    'side exited with 1, app runs': [start('side')],
  },
  keyState: 'side exited with 1, app runs',
  explanation: msg('The sidecar restarts, and app keeps running.'),
  runs: 3,
};

/**
 * Runs the learner's computePodActions while containers exit, an image changes, init containers run
 * and a sidecar crashes. Each scenario is one Pod, and is complete once the Pod has reached its
 * `keyState` and had `runs` container runs.
 */
export const scene: Scene = {
  listens: { 'kubelet/compute-pod-actions': [functionName] },
  referenceName: msg('scene::the function'),
  async play(stage) {
    return (
      (await runScenarios(
        stage,
        exitScenarios,
        t('The scene creates four Pods whose containers exit after two seconds.'),
      )) ??
      (await changeImage(stage)) ??
      (await runScenarios(
        stage,
        initScenarios,
        t('The scene creates two Pods with an init container named setup. One fails.'),
      )) ??
      (await runScenarios(
        stage,
        [sidecarScenario],
        t('The scene creates a Pod with a crashing sidecar named side.'),
      )) ??
      t("Every node's kubelet now asks your function what to start and what to stop.")
    );
  },
};

async function runScenarios(
  stage: Stage,
  scenarios: PodScenario[],
  description: string,
): Promise<Mismatch | undefined> {
  const trackers = await createPods(stage, scenarios, description);
  return watchPods(stage, trackers, (tracker) => tracker.isComplete);
}

async function changeImage(stage: Stage): Promise<Mismatch | undefined> {
  const trackers = await createPods(
    stage,
    [imageChangeScenario],
    t('The scene creates a Pod with a web server.'),
  );
  const mismatch = await watchPods(stage, trackers, (tracker) => tracker.hasSeen('app runs'));
  if (mismatch) return mismatch;
  await stage.step(t('The scene changes the image.'), 'kubectl set image pod/web app=web:2');
  const pod = (await stage.cluster.list('pods')).find(({ metadata }) => metadata.name === 'web')!;
  const containers = pod.spec!.containers.map((each) => ({ ...each, image: 'web:2' }));
  await stage.cluster.patch('pods', 'web', { spec: { containers } });
  return watchPods(stage, trackers, (tracker) => tracker.isComplete);
}

/** Deletes the existing Pods, then creates and tracks one Pod for each scenario. */
async function createPods(
  stage: Stage,
  scenarios: PodScenario[],
  description: string,
): Promise<PodTracker[]> {
  for (const { metadata } of await stage.cluster.list('pods'))
    await stage.cluster.delete('pods', metadata.name);
  const trackers = scenarios.map((scenario) => new PodTracker(scenario));
  stage.draw((picture) => PodTracker.draw(picture, trackers));
  await stage.step(description, 'kubectl get pods --watch');
  for (const { name, spec } of scenarios)
    await stage.cluster.create('pods', {
      metadata: { name },
      spec: { ...spec, terminationGracePeriodSeconds: 0 },
    });
  return trackers;
}

/**
 * Watches the learner's calls until every Pod is done or one call is wrong. Returns the mismatch,
 * if any.
 */
async function watchPods(
  stage: Stage,
  trackers: PodTracker[],
  isDone: (tracker: PodTracker) => boolean,
) {
  const findMistake = () => trackers.find((tracker) => tracker.mistake)?.mistake;
  await stage.watch(
    () => findMistake() !== undefined || trackers.every(isDone),
    (call: Parameters<PodTracker['handleCall']>[0]) =>
      trackers
        .find(({ scenario }) => scenario.name === call.args[0].metadata?.name)
        ?.handleCall(call),
  );
  const stuck = trackers.find((tracker) => !isDone(tracker));
  return (
    findMistake() ??
    (stuck && {
      expected: t('Pod {name} to make progress', { name: stuck.scenario.name }),
      actual: t('it is stuck'),
    })
  );
}
