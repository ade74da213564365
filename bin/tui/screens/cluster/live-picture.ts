import { shortName } from '#simulation';
import type {
  CallPicture,
  ClusterPicture,
  PartPicture,
  PodPicture,
} from '../../../../exercises/simulation/index.ts';
import type { ClusterView, NodeView, ObjectView } from '../../ports.ts';
import type { ClusterState } from './cluster-state.ts';
import { type AnsweredRequest, readRequest } from './log/read-request.ts';
import { requestWords } from './log/request-words.ts';
import { selectedRow } from './pane-rows.ts';

/** The rows above the nodes. */
export const programs = ['you', 'apiserver', 'controllers', 'scheduler'] as const;

/** The running cluster as a picture. Its call is the request that is selected in the log. */
export function livePicture(view: ClusterView, state: ClusterState): ClusterPicture {
  const pods = view.objects.filter(
    ({ resource, namespace }) =>
      resource === 'pods' && namespace === (state.namespace ?? namespace),
  );
  const decided = decidedPods(view);
  const podsOn = (node?: NodeView) =>
    pods
      .filter((pod) => (pod.node || undefined) === node?.name)
      .map((pod) => ({ name: pod.name, state: stateOf(pod, node), mine: decided.has(pod.name) }));
  const request = selectedRow(state)?.request;
  return {
    parts: programs.map((name) => describeProgram(name, view)),
    nodes: view.nodes.map((node) => ({
      name: node.name,
      isReady: node.ready,
      pods: podsOn(node),
      note: [node.cut && 'cut off', node.unschedulable && 'cordoned'].filter(Boolean).join(', '),
    })),
    waiting: podsOn(),
    ...(request && { call: callOf(request) }),
  };
}

/** The Pods that the learner's code has created, or given a node. */
function decidedPods({ happenings }: ClusterView): Set<string> {
  const names = happenings.flatMap((each) => {
    if (each.kind !== 'request' || !each.own || each.status >= 400) return [];
    const { verb, resource, object } = readRequest(each);
    return verb === 'create' && resource === 'pods' ? object.replace('Pod ', '') : [];
  });
  return new Set(names);
}

function describeProgram(name: string, { components, parts }: ClusterView): PartPicture {
  const own = parts.filter((part) => part.own).map(({ exercise }) => exercise);
  const members = components.filter((each) => programOf(each.name) === name);
  const mine = members.some((each) => each.parts.some((id) => own.includes(id)));
  const stopped = members.filter((each) => each.stopped).map((each) => each.name);
  if (stopped.length === 0) return { name, mine };
  return { name, mine, note: `stopped: ${stopped.join(', ')}`, isWrong: true };
}

function callOf(request: AnsweredRequest): CallPicture {
  // A request is a command, as yours are in the log. A Pod is known by the ends of its name.
  const words = requestWords({ ...request, who: 'you' }).replace(/(?<=Pod )\S+/, shortName);
  const label = request.status >= 400 ? `${words}: ✗ ${request.status}` : words;
  return { from: programOf(request.who), to: 'apiserver', label, mine: request.own };
}

/** All controllers share a row. */
function programOf(component: string): string {
  return /(controller|collector|autoscaler)$/.test(component) ? 'controllers' : component;
}

function stateOf({ state, isWell }: ObjectView, node: NodeView | undefined): PodPicture['state'] {
  if (/Terminating|Completed/.test(state)) return 'leaving';
  if (!node) return 'waiting';
  if (!node.ready || /BackOff|Err|Fail|Evicted|OOM|Invalid|OutOf/.test(state)) return 'failing';
  return isWell ? 'running' : 'starting';
}
