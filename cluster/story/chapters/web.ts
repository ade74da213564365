import type { Deployment, Service } from 'course/kit';

const labels = { app: 'web' };

/** The Deployment of the story: three replicas that take a bit of a node each. */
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

/** The Service before it. */
export function webService(): Service {
  return { metadata: { name: 'web' }, spec: { selector: labels, ports: [{ port: 80 }] } };
}
