import { ApiError } from 'course/kit';
import type { StoryCluster } from '../story-cluster.ts';
import type { Scene } from './scene.ts';
import { web } from './view.ts';

export const whoMayNot: Scene = {
  title: 'Two requests without permission',
  begin: (cluster) => [
    `A stranger tries to delete the Deployment, using a token that the apiserver doesn't recognize. ${answerTo(cluster, 'stranger')}`,
    `Bob from the support team tries too, but his role only lets him read the Deployment. ${answerTo(cluster, 'bob')}`,
  ],
  missing({ clientOf, you }) {
    you.get('deployments', 'default', web);
    clientOf('bob').get('deployments', 'default', web);
    return undefined;
  },
  patience: 10,
};

function answerTo({ clientOf }: StoryCluster, who: string): string {
  try {
    clientOf(who).delete('deployments', 'default', web);
    return 'The Deployment is deleted!';
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return `The apiserver responds with ${error.code}: ${error.message}.`;
  }
}
