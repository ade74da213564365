import { type ConformanceClient, checkLabels } from './conformance-client.ts';

/** Creates another namespace for a check, and returns its name. */
export async function createSecondNamespace(cluster: ConformanceClient): Promise<string> {
  const name = `${cluster.namespace}-second`;
  await cluster.request('POST', cluster.url('namespaces'), {
    metadata: { name, labels: checkLabels },
  });
  return name;
}
