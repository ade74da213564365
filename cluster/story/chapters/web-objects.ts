import type { Deployment, Service } from 'course/kit';

const labels = { app: 'web' };

/** Creates the story's Deployment: three replicas that each request a quarter of a node's CPU. */
export function webDeployment(image: string): Deployment {
  const container = {
    name: 'nginx',
    image,
    resources: { requests: { cpu: '500m', memory: '256Mi' } },
    readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 1 },
  };
  return {
    metadata: { name: 'web' },
    spec: {
      replicas: 3,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  };
}

/** Creates the Service in front of the Deployment. */
export function webService(): Service {
  return { metadata: { name: 'web' }, spec: { selector: labels, ports: [{ port: 80 }] } };
}
