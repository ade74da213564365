import { connections, whatTheDeploymentLacks } from './connections.ts';
import type { Scene } from './scene.ts';
import { whatPodsLack } from './view.ts';
import { webDeployment, webService } from './web.ts';

export const deploy: Scene = {
  title: 'You want three Pods',
  begin({ you }) {
    you.create('deployments', webDeployment('nginx:1.27'));
    return [
      'You want 3 Pods running nginx:1.27. You send this desired state to the apiserver as a Deployment named web.',
    ];
  },
  missing: whatPodsLack,
  patience: 60,
};

export const expose: Scene = {
  title: 'One address for three Pods',
  begin({ you }) {
    const { spec } = you.create('services', webService());
    return [`You create a Service named web, and it gets the IP address ${spec?.clusterIP}.`];
  },
  missing: whatTheDeploymentLacks,
  end: (cluster) => [connections(cluster)],
  patience: 60,
};
