import { ApiError } from 'course/kit';
import { msg, t } from '#simulation';
import type { StoryCluster } from '../story-cluster.ts';
import type { Chapter } from './chapter.ts';
import { webName } from './web-state.ts';

export const deniedRequests: Chapter = {
  title: msg('Two requests without permission'),
  start: (cluster) => [
    t(
      "A stranger tries to delete the Deployment, using a token that the apiserver doesn't recognize. {result}",
      { result: tryDeleteAs(cluster, 'stranger') },
    ),
    t(
      'Bob from the support team tries too, but his role only lets him read the Deployment. {result}',
      { result: tryDeleteAs(cluster, 'bob') },
    ),
  ],
  describePending({ clientOf, you }) {
    you.get('deployments', 'default', webName);
    clientOf('bob').get('deployments', 'default', webName);
    return undefined;
  },
  timeoutSeconds: 10,
};

function tryDeleteAs({ clientOf }: StoryCluster, user: string): string {
  try {
    clientOf(user).delete('deployments', 'default', webName);
    return t('The Deployment is deleted!');
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return t('The apiserver responds with {code}: {message}.', {
      code: error.code,
      message: error.message,
    });
  }
}
