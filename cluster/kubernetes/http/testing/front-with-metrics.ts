import { formatTime } from 'course/kit';
import { toMetricsList } from '../../node/metrics/metrics.ts';
import type { Metrics } from '../../node/metrics/metrics-server.ts';
import type { TestCluster } from '../../testing/test-cluster.ts';
import { ApiFrontend } from '../api-frontend.ts';

const usage = { cpu: '5m', memory: '10Mi' };

/**
 * Creates the HTTP front end of a test cluster, with the same fixed usage metrics for every
 * container and node.
 */
export function createFrontWithMetrics({ cluster, you, clock }: TestCluster): ApiFrontend {
  const sampleTime = () => ({ timestamp: formatTime(clock.now()), window: '15s' });
  const metrics: Metrics = {
    nodes() {
      const nodes = you.list('nodes').items;
      const items = nodes.map(({ metadata: { name } }) => ({ metadata: { name }, usage }));
      return toMetricsList(
        'NodeMetrics',
        items.map((item) => ({ ...item, ...sampleTime() })),
      );
    },
    pods(namespace) {
      const items = you.list('pods', namespace).items.map(({ metadata, spec }) => ({
        metadata: { name: metadata.name, namespace: metadata.namespace },
        ...sampleTime(),
        containers: spec!.containers.map(({ name }) => ({ name, usage })),
      }));
      return toMetricsList('PodMetrics', items);
    },
  };
  return new ApiFrontend(cluster.apiserver, { metrics });
}
