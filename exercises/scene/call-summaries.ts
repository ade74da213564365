// Call summaries shared by the exercises' scenes and the finale, the scene that ends the core path.
import {
  type NodeInfo,
  type Pod,
  type PodActions,
  parseIptables,
  type RuntimePodStatus,
  type Status,
  type Stored,
  tracePacket,
} from 'course/kit';
import { joinItems, joinWithAnd, t } from '../../text/messages.ts';
import type { Call, CallSummarizer, CallSummary } from './scene.ts';
import { servicePort } from './web-app.ts';

/** Returns the names of the Pods that were created, patched or deleted during a call. */
export function podsWritten({ wrote }: Call, verb: 'create' | 'patch' | 'delete'): string[] {
  const writes = wrote.filter((each) => each.resource === 'pods' && each.verb === verb);
  return writes.map(({ key }) => key.split('/')[1]!);
}

/** Returns a summarizer for a ReplicaSet controller sync that creates Pods. */
export function summarizeSync(meaning: string): CallSummarizer<[string], unknown> {
  return (call) => {
    const pods = podsWritten(call, 'create').map((name) => `Pod ${name}`);
    if (pods.length === 0) return undefined;
    return {
      asked: `sync("${call.args[0]}")`,
      answered: t('scene::creates {pods}', { pods: joinWithAnd(pods) }),
      meaning,
    };
  };
}

/** Summarizes the filter's result for one Pod and one node. */
export function summarizeFilter({
  args: [pod, { node }],
  result,
}: Call<[Pod, NodeInfo], Status>): CallSummary {
  const name = pod.metadata?.name;
  const nodeName = node.metadata!.name!;
  const fits = result.code === 'Success';
  return {
    asked: `filterResources(Pod ${name}, ${nodeName})`,
    answered: fits ? result.code : `${result.code}: ${result.reasons?.join(', ')}`,
    meaning: fits
      ? t('The Pod fits on {node}.', { node: nodeName })
      : t('The scheduler filters out {node}.', { node: nodeName }),
  };
}

/** A call to computePodActions. */
export type ActionsCall = Call<[Pod, RuntimePodStatus], PodActions>;

/** Summarizes the state that the kubelet found and the actions that it should take. */
export function summarizeActions(
  { args: [pod, status], result }: ActionsCall,
  meaning: string,
): CallSummary {
  const [run] = status.containers;
  const state =
    run?.state === 'Exited'
      ? t('its container exited with code {code}', { code: String(run.exitCode) })
      : t('its container is running');
  const actions = [
    ...(result.createSandbox ? [t('scene::create a sandbox')] : []),
    ...result.kill.map(({ reason }) => t('stop a container ({reason})', { reason })),
    ...result.start.map((name) => t('scene::start container {name}', { name })),
  ];
  return {
    asked: `computePodActions(Pod ${pod.metadata?.name}, ${run ? state : t('scene::nothing running')})`,
    answered: joinItems(actions) || t('scene::nothing to do'),
    meaning,
  };
}

/**
 * Returns a summarizer for iptables rules that route a Service's address to each of these Pods. It
 * checks them by tracing a packet.
 */
export function summarizeRules(
  address: string,
  pods: readonly Stored<Pod>[],
  meaning: string,
): CallSummarizer<[unknown, unknown, { name: string }], string> {
  const findPodName = (ip: string) =>
    pods.find(({ status }) => status?.podIP === ip)?.metadata.name;
  const packet = {
    source: '127.0.0.1',
    destination: address,
    port: servicePort,
    protocol: 'tcp',
  } as const;
  return ({ args: [, , node], result }) => {
    const outcomes = tracePacket(parseIptables(result), packet, { addresses: [packet.source] });
    const shares = outcomes.flatMap(({ destination, probability }) => {
      const name = findPodName(destination);
      return name
        ? [t('{percent}% to {pod}', { percent: Math.round(probability * 100), pod: name })]
        : [];
    });
    const isRejected = outcomes.every(({ verdict }) => verdict === 'REJECT');
    if (pods.length === 0 ? !isRejected : shares.length !== pods.length) return undefined;
    return {
      asked: `iptablesRules(Services, endpoints, ${node.name})`,
      answered: t('rules for {address}: {shares}', {
        address,
        shares: joinItems(shares) || 'REJECT',
      }),
      meaning,
    };
  };
}
