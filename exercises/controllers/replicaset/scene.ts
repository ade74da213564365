import type { Deployment } from 'course/kit';
import {
  type Call,
  type ClusterPicture,
  createWebCommand,
  joinItems,
  learnerPart,
  listPods,
  type Mismatch,
  mapPods,
  msg,
  plural,
  podsWritten,
  type Scene,
  type Stage,
  scaleWeb,
  shortName,
  t,
  webDeployment,
  webSpec,
} from '#scene';
import { blame, exercise, type Overshoot, overshootSuspects, suspects } from './scene/suspects.ts';

const learnerPartName = msg('scene::your controller');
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
  referenceName: msg('scene::the controller'),
  async play(stage) {
    drawCount(stage, 3);
    await stage.step(t('The scene creates a Deployment that wants 3 Pods.'), createWebCommand(3));
    await stage.cluster.create('deployments', slowDeployment(3));
    return (
      (await watchScaling(stage, 0, 3)) ??
      (await losePod(stage)) ??
      (await shrink(stage)) ??
      t('Your controller now creates the Pods for every Deployment in your cluster.')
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
    t('The scene deletes one of the Pods, which takes a while to terminate.'),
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
  let count = from;
  let pollsWithoutReplacement = 0;
  let polls = 0;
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
    const { label, answered } = describeWrites(verb, pods);
    return {
      asked: t("sync(web's ReplicaSet)"),
      answered,
      meaning: findExcess()
        ? t('That makes {total}, but it only needed {needed}.', {
            total: writeCounts[verb],
            needed: needed[verb],
          })
        : '',
      arrow: { from: t(learnerPartName), to: pods[0]!, label },
    };
  });
  const excess = findExcess();
  if (excess)
    return blame(
      stage,
      overshootSuspects[excess][overshoot!],
      describeExcess(excess, needed[excess], writeCounts[excess]),
    );
  if (isLate())
    return blame(stage, suspects.handlers, {
      expected: t('a new Pod right away'),
      actual: t('none appeared while the old one was terminating'),
    });
  if (count === to) return undefined;
  return blame(stage, count < to ? suspects.creating : suspects.deleting, {
    expected: plural('{count} Pod', '{count} Pods', to),
    actual:
      count === 0
        ? t('after ten seconds there are none')
        : plural(
            'after ten seconds there is {count}',
            'after ten seconds there are {count}',
            count,
          ),
  });
}

const verbs = ['create', 'delete'] as const;
type Verb = (typeof verbs)[number];

function describeWrites(verb: Verb, names: readonly string[]): { label: string; answered: string } {
  const pods = joinItems(names);
  if (verb === 'create')
    return {
      label: plural('create {count} Pod', 'create {count} Pods', names.length),
      answered: t('scene::creates {pods}', { pods }),
    };
  return {
    label: plural('delete {count} Pod', 'delete {count} Pods', names.length),
    answered: t('scene::deletes {pods}', { pods }),
  };
}

function describeExcess(verb: Verb, needed: number, count: number): Mismatch {
  if (verb === 'create')
    return {
      expected: plural('{count} Pod to be created', '{count} Pods to be created', needed),
      actual: t('your controller created {count}', { count }),
    };
  return {
    expected: plural('{count} Pod to be deleted', '{count} Pods to be deleted', needed),
    actual: t('your controller deleted {count}', { count }),
  };
}

function drawCount(stage: Stage, desired: number): void {
  stage.draw((picture) => {
    const count = countActive(picture);
    const note = plural(
      'wants {count} Pod, has {actual}',
      'wants {count} Pods, has {actual}',
      desired,
      { actual: count },
    );
    return {
      ...mapPods(picture, (pod) => ({ ...pod, name: shortName(pod.name), mine: true })),
      parts: [learnerPart(learnerPartName, { note, isWrong: count !== desired })],
    };
  });
}

function countActive(picture: ClusterPicture): number {
  return listPods(picture).filter(({ state }) => state !== 'leaving').length;
}
