import { msg, t } from '#simulation';
import type { Chapter } from './chapter.ts';
import { describeConnections, describePendingDeployment } from './connections.ts';
import { webDeployment, webService } from './web-objects.ts';
import { describePendingPods } from './web-state.ts';

export const deploy: Chapter = {
  title: msg('You want three Pods'),
  start({ you }) {
    you.create('deployments', webDeployment('nginx:1.27'));
    return [
      t(
        'You want 3 Pods running nginx:1.27. You send this desired state to the apiserver as a Deployment named web.',
      ),
    ];
  },
  describePending: describePendingPods,
  timeoutSeconds: 60,
};

export const expose: Chapter = {
  title: msg('One address for three Pods'),
  start({ you }) {
    const { spec } = you.create('services', webService());
    return [
      t('You create a Service named web, and it gets the IP address {clusterIP}.', {
        clusterIP: String(spec?.clusterIP),
      }),
    ];
  },
  describePending: describePendingDeployment,
  summarize: (cluster) => [describeConnections(cluster)],
  timeoutSeconds: 60,
};
