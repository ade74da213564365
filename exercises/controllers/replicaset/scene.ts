import type { Deployment } from 'course/kit';
import {
  type Call,
  type ClusterPicture,
  createWebCommand,
  listPods,
  type Mismatch,
  mapPods,
  pluralize,
  podsWritten,
  type Scene,
  type Stage,
  scaleWeb,
  shortName,
  webDeployment,
  webSpec,
} from '#scene';

const exercise = 'controllers/replicaset';
const learnerPartName = 'your controller';
/**
 * How long the deleted Pod takes to terminate. After `polls` polls, even a lagging cache has seen
 * that it's terminating.
 */
const termination = { seconds: 6, polls: 22 };
/**
 * The controller's cache sees each change to a Pod this late. A sync within the first `polls` polls
 * can't have seen it.
 */
const lag = { ms: 2000, polls: 4 };

/**
 * Shows the learner's ReplicaSet controller as a Deployment is created, loses a Pod and scales
 * down. The scene counts the controller's creates and deletes. If a count is wrong, it uses the
 * timing of the mistake to name the functions and exercise steps that are probably at fault.
 */
export const scene: Scene = {
  listens: { [exercise]: ['ReplicaSetController.sync'] },
  // The lag exposes a controller that doesn't track its pending creates (its "expectations"), and
  // so creates the same Pods twice.
  lags: { pods: lag.ms },
  async play(stage) {
    drawCount(stage, 3);
    await stage.step('The scene creates a Deployment that wants 3 Pods.', createWebCommand(3));
    await stage.cluster.create('deployments', slowDeployment(3));
    return (
      (await watchScaling(stage, 0, 3)) ??
      (await losePod(stage)) ??
      (await shrink(stage)) ??
      'Your controller now creates the Pods for every Deployment in your cluster.'
    );
  },
};

/**
 * Creates a Deployment whose Pods stay Pending for a moment and terminate slowly, so that it
 * matters which Pods the controller counts.
 */
function slowDeployment(replicas: number): Deployment {
  const deployment = webDeployment(replicas);
  deployment.spec!.template.spec = {
    ...webSpec({ lifecycle: { preStop: { sleep: { seconds: termination.seconds } } } }),
    terminationGracePeriodSeconds: termination.seconds,
    initContainers: [
      { name: 'prepare', image: 'busybox', command: ['sh', '-c', 'sleep 1; exit 0'] },
    ],
  };
  return deployment;
}

async function losePod(stage: Stage): Promise<Mismatch | undefined> {
  const { name } = (await stage.cluster.list('pods'))[0]!.metadata;
  await stage.step(
    'The scene deletes one of the Pods, which takes a while to terminate.',
    `kubectl delete pod ${name}`,
  );
  const url = `/api/v1/namespaces/${stage.namespace}/pods/${name}`;
  await stage.cluster.request({ method: 'DELETE', url });
  return watchScaling(stage, 2, 3);
}

async function shrink(stage: Stage): Promise<Mismatch | undefined> {
  drawCount(stage, 1);
  await scaleWeb(stage, 1);
  return watchScaling(stage, 3, 1);
}

/**
 * Shows the controller going from one number of Pods to another. Returns a mismatch if it doesn't
 * get there correctly.
 */
async function watchScaling(stage: Stage, from: number, to: number): Promise<Mismatch | undefined> {
  const writeCounts = { create: 0, delete: 0 };
  const needed = { create: Math.max(0, to - from), delete: Math.max(0, from - to) };
  const findExcess = () => verbs.find((verb) => writeCounts[verb] > needed[verb]);
  let [count, pollsWithoutReplacement, polls] = [from, 0, 0];
  let overshoot: Overshoot | undefined;
  const isLate = () => pollsWithoutReplacement >= termination.polls;
  const isDone = (picture: ClusterPicture) => {
    const pods = listPods(picture);
    count = countActive(picture);
    polls++;
    const isSettled = pods.every(({ state }) => state === 'running' || state === 'leaving');
    if (count < to && pods.length > count) pollsWithoutReplacement++;
    return findExcess() !== undefined || isLate() || (count === to && isSettled);
  };
  await stage.watch(isDone, (call: Call<[string]>) => {
    for (const verb of verbs) writeCounts[verb] += podsWritten(call, verb).length;
    const verb = verbs.find((each) => podsWritten(call, each).length > 0);
    if (!verb) return undefined;
    const pods = podsWritten(call, verb).map(shortName);
    if (findExcess())
      overshoot ??= pods.length > needed[verb] ? 'at once' : polls < lag.polls ? 'early' : 'late';
    const label = `${verb} ${pluralize(pods.length, 'Pod')}`;
    return {
      asked: "sync(web's ReplicaSet)",
      answered: `${verb}s ${pods.join(', ')}`,
      meaning: findExcess()
        ? `That makes ${writeCounts[verb]}, but it only needed ${needed[verb]}.`
        : '',
      arrow: { from: learnerPartName, to: pods[0]!, label },
    };
  });
  const mismatchWithAdvice = async (expected: string, actual: string, suspects: string) => ({
    expected,
    actual: `${actual}. Check ${(await isActiveWrong(stage)) ? 'isActive (step 1)' : suspects}`,
  });
  const excess = findExcess();
  if (excess)
    return mismatchWithAdvice(
      `${pluralize(needed[excess], 'Pod')} to be ${excess}d`,
      `your controller ${excess}d ${writeCounts[excess]}`,
      overshootSuspects[excess][overshoot!],
    );
  if (isLate())
    return mismatchWithAdvice(
      'a new Pod right away',
      'none appeared while the old one was terminating',
      'claimOf (step 2), #podCreated and #podDeleted (step 7)',
    );
  if (count === to) return undefined;
  return mismatchWithAdvice(
    pluralize(to, 'Pod'),
    `after ten seconds there ${count === 1 ? 'is' : 'are'} ${count || 'none'}`,
    `#adjust (step ${count < to ? 3 : 6})`,
  );
}

/**
 * When a controller created or deleted too many Pods: in a single sync, in a later sync before its
 * cache caught up, or after that.
 */
type Overshoot = 'at once' | 'early' | 'late';

/** The code that the learner should check for each kind of overshoot. */
const overshootSuspects = {
  create: {
    'at once': '#adjust (step 3)',
    early: 'the expectations in sync and #adjust (step 4)',
    late: 'claimOf (step 2)',
  },
  delete: {
    'at once': 'podsToDelete (step 5) and #adjust (step 6)',
    early: 'the expectations in #adjust (step 6)',
    late: 'claimOf (step 2)',
  },
} as const;

/**
 * Calls `isActive` directly with the kinds of Pods that the scene uses. Every count depends on it,
 * so it's the first suspect when the scene fails.
 */
async function isActiveWrong(stage: Stage): Promise<boolean> {
  const deletionTimestamp = '2025-01-01T00:00:00Z';
  for (const [metadata, phase, expected] of [
    [{ name: 'web' }, 'Pending', true],
    [{ name: 'web' }, 'Running', true],
    [{ name: 'web', deletionTimestamp }, 'Running', false],
  ] as const) {
    const pod = { metadata, spec: webSpec(), status: { phase } };
    if (Boolean((await stage.call(exercise, 'isActive', pod)).result) !== expected) return true;
  }
  return false;
}

const verbs = ['create', 'delete'] as const;

function drawCount(stage: Stage, desired: number): void {
  stage.draw((picture) => {
    const count = countActive(picture);
    const note = `wants ${pluralize(desired, 'Pod')}, has ${count}`;
    return {
      ...mapPods(picture, (pod) => ({ ...pod, name: shortName(pod.name), mine: true })),
      parts: [{ name: learnerPartName, mine: true, note, isWrong: count !== desired }],
    };
  });
}

function countActive(picture: ClusterPicture): number {
  return listPods(picture).filter(({ state }) => state !== 'leaving').length;
}
