import type { Step } from './run-scenario.ts';

/**
 * Returns the steps that create a namespace and its default ServiceAccount. No controller does
 * that, because the real apiserver is recorded without controllers.
 */
export function namespaceSteps(name: string, labels: object = {}): Step[] {
  return [
    { request: 'POST /api/v1/namespaces', body: { metadata: { name, labels } } },
    { request: `POST /api/v1/namespaces/${name}/serviceaccounts`, body: named('default') },
  ];
}

export function named(name: string, fields: object = {}): object {
  return { metadata: { name }, ...fields };
}

/**
 * Builds the spec of a Pod that no scheduler picks up, with optional extra fields for the spec and
 * its container.
 */
export function podSpec(fields: object = {}, containerFields: object = {}): object {
  const containers = [{ name: 'main', image: 'nginx', ...containerFields }];
  return { schedulerName: 'none', containers, ...fields };
}

/** Builds a paused Deployment, which creates no Pods. */
export function deployment(name: string, spec: object = podSpec()): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec };
  return named(name, {
    spec: { replicas: 1, paused: true, selector: { matchLabels: labels }, template },
  });
}
