import type { Step } from './story.ts';

/** Creates a namespace with the account that no controller makes beside the real apiserver. */
export function makeNamespace(name: string, labels: object = {}): Step[] {
  return [
    { request: 'POST /api/v1/namespaces', body: { metadata: { name, labels } } },
    { request: `POST /api/v1/namespaces/${name}/serviceaccounts`, body: named('default') },
  ];
}

/** An object with a name. */
export function named(name: string, more: object = {}): object {
  return { metadata: { name }, ...more };
}

/** The spec of a Pod that no scheduler takes, with more for it and for its container. */
export function podSpec(more: object = {}, ofContainer: object = {}): object {
  const containers = [{ name: 'main', image: 'nginx', ...ofContainer }];
  return { schedulerName: 'none', containers, ...more };
}

/** A Deployment that makes no Pods. */
export function deployment(name: string, spec: object = podSpec()): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec };
  return named(name, {
    spec: { replicas: 1, paused: true, selector: { matchLabels: labels }, template },
  });
}
