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

const you = 'your controller';
/** The deleted Pod needs so many seconds to end. After so many looks, even a late cache has shown that it does. */
const ending = { seconds: 6, looks: 22 };

/** A Deployment is created, loses a Pod, and shrinks. */
export const scene: Scene = {
  listens: { 'controllers/replicaset': ['ReplicaSetController.sync'] },
  // Without expectations, a controller creates the same Pods again meanwhile.
  lags: { pods: 2000 },
  async play(stage) {
    drawCount(stage, 3);
    await stage.step('The scene creates a Deployment that wants 3 Pods.', createWebCommand(3));
    await stage.cluster.create('deployments', slowDeployment(3));
    return (
      (await follow(stage, 0, 3)) ??
      (await losePod(stage)) ??
      (await shrink(stage)) ??
      'Your controller now creates the Pods of each Deployment in your cluster.'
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
    'The scene deletes one of the Pods. It needs a while to end.',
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
  let [count, waited] = [from, 0];
  const isLate = () => waited >= ending.looks;
  const isDone = (plain: ClusterPicture) => {
    const pods = listPods(plain);
    count = countActive(plain);
    const isSettled = pods.every(({ state }) => state === 'running' || state === 'leaving');
    if (count < to && pods.length > count) waited++;
    return findExcess() !== undefined || isLate() || (count === to && isSettled);
  };
  await stage.watch(isDone, (call: Call<[string]>) => {
    for (const verb of verbs) done[verb] += podsWritten(call, verb).length;
    const verb = verbs.find((each) => podsWritten(call, each).length > 0);
    if (!verb) return undefined;
    const pods = podsWritten(call, verb).map(shortName);
    const label = `${verb} ${countNoun(pods.length, 'Pod')}`;
    return {
      asked: 'sync(the ReplicaSet of web)',
      answered: `${verb}s ${pods.join(', ')}`,
      meaning: findExcess() ? `That makes ${done[verb]}, and ${needed[verb]} would do.` : '',
      travels: { from: you, to: pods[0]!, label },
    };
  });
  const excess = findExcess();
  if (excess)
    return {
      wanted: `${countNoun(needed[excess], 'Pod')} to be ${excess}d`,
      came: `your controller has ${excess}d ${done[excess]}`,
    };
  if (isLate())
    return { wanted: 'a new Pod at once', came: 'none came while the old one was ending' };
  if (count === to) return undefined;
  const came = `after ten seconds there ${count === 1 ? 'is' : 'are'} ${count || 'none'}`;
  return { wanted: countNoun(to, 'Pod'), came };
}

const verbs = ['create', 'delete'] as const;

function drawCount(stage: Stage, wanted: number): void {
  stage.draw((plain) => {
    const count = countActive(plain);
    const note = `${countNoun(wanted, 'Pod')} wanted, ${count} there`;
    return {
      ...mapPods(plain, (pod) => ({ ...pod, name: shortName(pod.name), mine: true })),
      parts: [{ name: you, mine: true, note, isWrong: count !== wanted }],
    };
  });
}

function countActive(plain: ClusterPicture): number {
  return listPods(plain).filter(({ state }) => state !== 'leaving').length;
}
