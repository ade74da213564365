// Sends a real request, because nothing in a Pod's spec says what the learner's own image serves.
import type { Pod, Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { findServiceTarget, sampleDestinations } from '../engine/network/service-traffic.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { curlFrom } from '../engine/trials/container-exec.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const maxQuoteLength = 60;

/** Checks that a Service's port 80 leads to these Pods, and that its page contains the text. */
export async function checkPage(
  cluster: GoalCluster,
  service: string,
  pods: readonly Stored<Pod>[],
  text: string,
): Promise<string | undefined> {
  const target = await findServiceTarget(cluster, service, 80);
  if (typeof target === 'string') return target;
  const destinations = await sampleDestinations(cluster, target);
  const addresses = pods.map(({ status }) => status?.podIP);
  if (!destinations.every((each) => each && addresses.includes(each.address)))
    return t("Not all requests to the Service `{service}` reach the Deployment's Pods.", {
      service,
    });
  const cacheKey = [text, destinations, pods.map(({ metadata }) => metadata.resourceVersion)];
  let problem: string | undefined;
  // Only a success is cached, because a server may need a moment to start listening.
  await cacheTrial(cluster, cacheKey, async () => {
    problem = await checkResponse(cluster, service, destinations[0]!.port, text);
    return problem ? undefined : true;
  });
  return problem;
}

async function checkResponse(
  cluster: GoalCluster,
  service: string,
  port: number,
  text: string,
): Promise<string | undefined> {
  const [pod] = await listReadyPods(cluster, 'customer');
  if (!pod) return t('The Deployment `{name}` has no ready Pods.', { name: 'customer' });
  const { status, body } = await curlFrom(cluster, { pod }, `http://${service}`);
  if (status === 0)
    return t(
      'A request to the Service `{service}` goes to port {port} of a Pod, and gets no response. Does the server listen on that port?',
      { service, port },
    );
  if (body.includes(text)) return undefined;
  const quote = body.replace(/\s+/g, ' ').slice(0, maxQuoteLength).trim();
  return t('The Service `{service}` responds with "{quote}" instead of "{text}".', {
    service,
    quote,
    text,
  });
}
