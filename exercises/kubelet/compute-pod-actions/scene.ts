import type { Container, PodSpec } from 'course/kit';
import type { Mismatch, Scene, Stage } from '#scene';
import { PodLife, type Role, you } from './scene/pod-life.ts';

const ending = (name: string, code: number): Container => ({
  name,
  image: 'busybox',
  command: ['sh', '-c', `sleep 2; exit ${code}`],
});
const app = { name: 'app', image: 'web' };
const starting = { new: 'create a sandbox, start app', 'app runs': 'do nothing' };
const preparing = { new: 'create a sandbox, start setup', 'setup runs': 'do nothing' };

function endingRole(
  name: string,
  restartPolicy: PodSpec['restartPolicy'],
  code: number,
  deeds: string,
) {
  const spec = { restartPolicy, containers: [ending('app', code)] };
  const turn = `app exited with ${code}`;
  const runs = deeds === 'start app' ? 2 : 1;
  return { name, spec, step: 1, turn, runs, wants: { ...starting, [turn]: deeds } } satisfies Role;
}

const endings: Role[] = [
  { ...endingRole('shaky', 'OnFailure', 1, 'start app'), means: 'The container restarts.' },
  { ...endingRole('job', 'OnFailure', 0, 'end the Pod'), means: 'The Pod has finished.' },
  endingRole('loop', 'Always', 0, 'start app'),
  endingRole('once', 'Never', 1, 'end the Pod'),
];

const web: Role = {
  name: 'web',
  step: 2,
  spec: { containers: [app] },
  wants: { ...starting, 'app runs an old image': 'stop app, start app' },
  turn: 'app runs an old image',
  means: 'The Pod stays, and its container is replaced.',
  runs: 2,
};

const preparations: Role[] = [
  {
    name: 'ready',
    step: 4,
    spec: { initContainers: [ending('setup', 0)], containers: [app] },
    wants: {
      ...preparing,
      'setup exited with 0': 'start app',
      'setup exited with 0, app runs': 'do nothing',
    },
    turn: 'setup exited with 0',
    means: 'The init container has finished.',
    runs: 2,
  },
  {
    name: 'stuck',
    step: 4,
    spec: { initContainers: [ending('setup', 1)], containers: [app] },
    wants: { ...preparing, 'setup exited with 1': 'start setup' },
    turn: 'setup exited with 1',
    means: 'The app container has to wait.',
    runs: 2,
  },
];

const pair: Role = {
  name: 'pair',
  step: 5,
  spec: { initContainers: [{ ...ending('side', 1), restartPolicy: 'Always' }], containers: [app] },
  wants: {
    new: 'create a sandbox, start side',
    'side runs': 'start app',
    'side runs, app runs': 'do nothing',
    'side exited with 1, app runs': 'start side',
  },
  turn: 'side exited with 1, app runs',
  means: 'The sidecar restarts, and app keeps running.',
  runs: 3,
};

/** Containers end, an image changes, init containers work, and a sidecar crashes. */
export const scene: Scene = {
  listens: { 'kubelet/compute-pod-actions': [you] },
  async play(stage) {
    return (
      (await act(stage, endings, 'four Pods whose containers exit after two seconds')) ??
      (await changeImage(stage)) ??
      (await act(stage, preparations, 'two Pods with an init container named setup. One fails')) ??
      (await act(stage, [pair], 'a Pod with a crashing sidecar named side')) ??
      "Every node's kubelet now asks your function what to start and what to stop."
    );
  },
};

async function act(stage: Stage, roles: Role[], what: string): Promise<Mismatch | undefined> {
  const lives = await begin(stage, roles, what);
  return follow(stage, lives, (life) => life.isPlayed);
}

async function changeImage(stage: Stage): Promise<Mismatch | undefined> {
  const lives = await begin(stage, [web], 'a Pod with a web server');
  const early = await follow(stage, lives, (life) => life.hasMet('app runs'));
  if (early) return early;
  await stage.step('The scene changes the image.', 'kubectl set image pod/web app=web:2');
  const pod = (await stage.cluster.list('pods')).find(({ metadata }) => metadata.name === 'web')!;
  const containers = pod.spec!.containers.map((each) => ({ ...each, image: 'web:2' }));
  await stage.cluster.patch('pods', 'web', { spec: { containers } });
  return follow(stage, lives, (life) => life.isPlayed);
}

/** The Pods of these roles take the place of those before. */
async function begin(stage: Stage, roles: Role[], what: string): Promise<PodLife[]> {
  for (const { metadata } of await stage.cluster.list('pods'))
    await stage.cluster.delete('pods', metadata.name);
  const lives = roles.map((role) => new PodLife(role));
  stage.draw((plain) => PodLife.draw(plain, lives));
  await stage.step(`The scene creates ${what}.`, 'kubectl get pods --watch');
  for (const { name, spec } of roles)
    await stage.cluster.create('pods', {
      metadata: { name },
      spec: { ...spec, terminationGracePeriodSeconds: 0 },
    });
  return lives;
}

async function follow(stage: Stage, lives: PodLife[], isDone: (life: PodLife) => boolean) {
  const findMistake = () => lives.find((life) => life.mistake)?.mistake;
  await stage.watch(
    () => findMistake() !== undefined || lives.every(isDone),
    (call: Parameters<PodLife['hear']>[0]) =>
      lives.find(({ role }) => role.name === call.args[0].metadata?.name)?.hear(call),
  );
  const late = lives.find((life) => !isDone(life));
  return (
    findMistake() ??
    (late && { wanted: `Pod ${late.role.name} to make progress`, came: 'it is stuck' })
  );
}
