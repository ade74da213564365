// The words for calls that both an exercise's scene and the finale show.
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
import { servicePort } from './props.ts';
import type { Call, CallWords, Wording } from './scene.ts';

/** The names of the Pods that were created, or deleted, during a call. */
export function podsWritten({ wrote }: Call, verb: 'create' | 'delete'): string[] {
  const writes = wrote.filter((each) => each.resource === 'pods' && each.verb === verb);
  return writes.map(({ key }) => key.split('/')[1]!);
}

/** A sync of the ReplicaSet controller that creates Pods, or deletes them. */
export function wordSync(verb: 'create' | 'delete', meaning: string): Wording<[string], unknown> {
  return (call) => {
    const pods = podsWritten(call, verb).map((name) => `Pod ${name}`);
    if (pods.length === 0) return undefined;
    return {
      asked: `sync("${call.args[0]}")`,
      answered: `${verb}s ${pods.join(' and ')}`,
      meaning,
    };
  };
}

/** The filter's verdict on one Pod and one node. */
export function wordFilter({
  args: [pod, { node }],
  result,
}: Call<[Pod, NodeInfo], Status>): CallWords {
  const [name, place] = [pod.metadata?.name, node.metadata?.name];
  const fits = result.code === 'Success';
  return {
    asked: `filterResources(Pod ${name}, ${place})`,
    answered: fits ? result.code : `${result.code}: ${result.reasons?.join(', ')}`,
    meaning: fits ? `The Pod fits on ${place}.` : `The scheduler filters out ${place}.`,
  };
}

/** A call of computePodActions. */
export type ActionsCall = Call<[Pod, RuntimePodStatus], PodActions>;

/** What the kubelet found, and what it is to do. */
export function wordActions(
  { args: [pod, status], result }: ActionsCall,
  meaning: string,
): CallWords {
  const [run] = status.containers;
  const state = run?.state === 'Exited' ? `exited with code ${run.exitCode}` : 'is running';
  const deeds = [
    ...(result.createSandbox ? ['create a sandbox'] : []),
    ...result.kill.map(({ reason }) => `stop a container (${reason})`),
    ...result.start.map((name) => `start container ${name}`),
  ];
  return {
    asked: `computePodActions(Pod ${pod.metadata?.name}, ${run ? `its container ${state}` : 'nothing running'})`,
    answered: deeds.join(', ') || 'nothing to do',
    meaning,
  };
}

/** Rules that lead from a Service's address to each of these Pods. The kit follows a packet through the text that the file gave. */
export function wordRules(
  address: string,
  pods: readonly Stored<Pod>[],
  meaning: string,
): Wording<[unknown, unknown, { name: string }], string> {
  const nameOf = (ip: string) => pods.find(({ status }) => status?.podIP === ip)?.metadata.name;
  const packet = {
    source: '127.0.0.1',
    destination: address,
    port: servicePort,
    protocol: 'tcp',
  } as const;
  return ({ args: [, , node], result }) => {
    const ends = tracePacket(parseIptables(result), packet, { addresses: [packet.source] });
    const shares = ends.flatMap(({ destination, probability }) => {
      const name = nameOf(destination);
      return name ? [`${Math.round(probability * 100)}% to ${name}`] : [];
    });
    const isRefused = ends.every(({ verdict }) => verdict === 'REJECT');
    if (pods.length === 0 ? !isRefused : shares.length !== pods.length) return undefined;
    return {
      asked: `iptablesRules(Services, endpoints, ${node.name})`,
      answered: `rules for ${address}: ${shares.join(', ') || 'REJECT'}`,
      meaning,
    };
  };
}
