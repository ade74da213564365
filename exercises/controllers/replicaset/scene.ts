import type { Deployment } from 'course/kit';
import {
  type Call,
  type ClusterPicture,
  countNoun,
  createWebCommand,
  listPods,
  type Mismatch,
  mapPods,
  podsWritten,
  type Scene,
  type Stage,
  scaleWeb,
  shortName,
  webDeployment,
  webSpec,
} from '#scene';

const exercise = 'controllers/replicaset';
const you = 'your controller';
/** The deleted Pod needs so many seconds to end. After so many looks, even a late cache has shown that it does. */
const ending = { seconds: 6, looks: 22 };
/** The controller's cache shows each change to a Pod this late. A sync within the first `looks` can't have seen it. */
const lag = { ms: 2000, looks: 4 };

/** A Deployment is created, loses a Pod, and shrinks. */
export const scene: Scene = {
  listens: { [exercise]: ['ReplicaSetController.sync'] },
  // Without expectations, a controller creates the same Pods again meanwhile.
  lags: { pods: lag.ms },
  async play(stage) {
    drawCount(stage, 3);
    await stage.step('The scene creates a Deployment that wants 3 Pods.', createWebCommand(3));
    await stage.cluster.create('deployments', slowDeployment(3));
    return (
      (await follow(stage, 0, 3)) ??
      (await losePod(stage)) ??
      (await shrink(stage)) ??
      'Your controller now creates the Pods for every Deployment in your cluster.'
    );
  },
};

/** Its Pods are Pending for a moment, and they end slowly. So it matters which Pods count. */
function slowDeployment(replicas: number): Deployment {
  const deployment = webDeployment(replicas);
  deployment.spec!.template.spec = {
    ...webSpec({ lifecycle: { preStop: { sleep: { seconds: ending.seconds } } } }),
    terminationGracePeriodSeconds: ending.seconds,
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
  return follow(stage, 2, 3);
}

async function shrink(stage: Stage): Promise<Mismatch | undefined> {
  drawCount(stage, 1);
  await scaleWeb(stage, 1);
  return follow(stage, 3, 1);
}

/** Shows the way from one number of Pods to another. Gives what went wrong on it. */
async function follow(stage: Stage, from: number, to: number): Promise<Mismatch | undefined> {
  const done = { create: 0, delete: 0 };
  const needed = { create: Math.max(0, to - from), delete: Math.max(0, from - to) };
  const findExcess = () => verbs.find((verb) => done[verb] > needed[verb]);
  let [count, waited, looks] = [from, 0, 0];
  let overshoot: Overshoot | undefined;
  const isLate = () => waited >= ending.looks;
  const isDone = (plain: ClusterPicture) => {
    const pods = listPods(plain);
    count = countActive(plain);
    looks++;
    const isSettled = pods.every(({ state }) => state === 'running' || state === 'leaving');
    if (count < to && pods.length > count) waited++;
    return findExcess() !== undefined || isLate() || (count === to && isSettled);
  };
  await stage.watch(isDone, (call: Call<[string]>) => {
    for (const verb of verbs) done[verb] += podsWritten(call, verb).length;
    const verb = verbs.find((each) => podsWritten(call, each).length > 0);
    if (!verb) return undefined;
    const pods = podsWritten(call, verb).map(shortName);
    if (findExcess())
      overshoot ??= pods.length > needed[verb] ? 'at once' : looks < lag.looks ? 'early' : 'late';
    const label = `${verb} ${countNoun(pods.length, 'Pod')}`;
    return {
      asked: "sync(web's ReplicaSet)",
      answered: `${verb}s ${pods.join(', ')}`,
      meaning: findExcess() ? `That makes ${done[verb]}, but it only needed ${needed[verb]}.` : '',
      arrow: { from: you, to: pods[0]!, label },
    };
  });
  const blame = async (expected: string, actual: string, suspects: string) => ({
    expected,
    actual: `${actual}. Check ${(await isActiveWrong(stage)) ? 'isActive (step 1)' : suspects}`,
  });
  const excess = findExcess();
  if (excess)
    return blame(
      `${countNoun(needed[excess], 'Pod')} to be ${excess}d`,
      `your controller ${excess}d ${done[excess]}`,
      overshootSuspects[excess][overshoot!],
    );
  if (isLate())
    return blame(
      'a new Pod right away',
      'none appeared while the old one was terminating',
      'claimOf (step 2), #podCreated and #podDeleted (step 7)',
    );
  if (count === to) return undefined;
  return blame(
    countNoun(to, 'Pod'),
    `after ten seconds there ${count === 1 ? 'is' : 'are'} ${count || 'none'}`,
    `#adjust (step ${count < to ? 3 : 6})`,
  );
}

/** When a controller did too much: in a single sync, in a later one before its cache caught up, or after that. */
type Overshoot = 'at once' | 'early' | 'late';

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

/** Every count depends on `isActive`, so a failing scene asks it directly about the kinds of Pods that it has used. */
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

function drawCount(stage: Stage, wanted: number): void {
  stage.draw((plain) => {
    const count = countActive(plain);
    const note = `wants ${countNoun(wanted, 'Pod')}, has ${count}`;
    return {
      ...mapPods(plain, (pod) => ({ ...pod, name: shortName(pod.name), mine: true })),
      parts: [{ name: you, mine: true, note, isWrong: count !== wanted }],
    };
  });
}

function countActive(plain: ClusterPicture): number {
  return listPods(plain).filter(({ state }) => state !== 'leaving').length;
}
