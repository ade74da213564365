import {
  awaitReady,
  createWebCommand,
  type Scene,
  type Stage,
  scaleWeb,
  tellPlaces,
  webDeployment,
  wordSync,
} from '#scene';

const sync = 'ReplicaSetController.sync';

/** A Deployment is created and scaled, and loses a Pod. */
export const scene: Scene = {
  listens: { 'controllers/replicaset': [sync] },
  async play(stage) {
    await stage.step('The scene creates a Deployment that wants one Pod.', createWebCommand(1));
    await stage.cluster.create('deployments', webDeployment(1));
    await stage.show(
      sync,
      wordSync('create', 'One Pod was missing, so your controller creates it.'),
    );
    await scaleWeb(stage, 3);
    await stage.show(sync, wordSync('create', 'Your controller creates only the difference.'));
    const pods = await awaitReady(stage, 3);
    stage.seen(tellPlaces(pods));
    await losePod(stage, pods[0]!.metadata.name);
    await scaleWeb(stage, 1);
    await stage.show(sync, wordSync('delete', 'Your controller chooses which Pods must go.'));
    stage.seen(tellPlaces(await awaitReady(stage, 1)));
    return 'Your controller now creates the Pods of each Deployment in your cluster.';
  },
};

async function losePod(stage: Stage, name: string): Promise<void> {
  await stage.step('The scene deletes one of the Pods.', `kubectl delete pod ${name}`);
  await stage.cluster.delete('pods', name);
  await stage.show(sync, wordSync('create', 'Your controller notices the gap and fills it.'));
}
