import { shortName } from '#simulation';
import type {
  CallPicture,
  ClusterPicture,
  PartPicture,
  PodPicture,
} from '../../../../exercises/simulation/index.ts';
import { t } from '../../../../text/messages.ts';
import type { ClusterView, NodeView, ObjectView } from '../../ports.ts';
import type { ClusterState } from './cluster-state.ts';
import { formatRequest } from './log/format-request.ts';
import { type LoggedRequest, parseRequest } from './log/parse-request.ts';
import { selectedRow } from './pane-rows.ts';

/** The rows that the picture shows above the nodes. */
export const pictureRowNames = ['you', 'apiserver', 'controllers', 'scheduler'] as const;

/**
 * Builds the picture of the live cluster. Its arrow shows the request that is selected in the log.
 */
export function toClusterPicture(view: ClusterView, state: ClusterState): ClusterPicture {
  const pods = view.objects.filter(
    ({ resource, namespace }) =>
      resource === 'pods' && namespace === (state.namespace ?? namespace),
  );
  const learnerPods = getLearnerPods(view);
  const podsOn = (node?: NodeView) =>
    pods
      .filter((pod) => (pod.node || undefined) === node?.name)
      .map((pod) => ({
        name: pod.name,
        state: podStateOf(pod, node),
        mine: learnerPods.has(pod.name),
      }));
  const request = selectedRow(state)?.request;
  return {
    parts: pictureRowNames.map((name) => toComponentRow(name, view)),
    nodes: view.nodes.map((node) => ({
      name: node.name,
      isReady: node.ready,
      pods: podsOn(node),
      note: [node.cut && t('node::cut off'), node.unschedulable && t('node::cordoned')]
        .filter(Boolean)
        .join(', '),
    })),
    waiting: podsOn(),
    ...(request && { call: toCallPicture(request) }),
  };
}

/** Returns the names of the Pods that the learner's code created or bound to a node. */
function getLearnerPods({ happenings }: ClusterView): Set<string> {
  const names = happenings.flatMap((entry) => {
    if (entry.kind !== 'request' || !entry.own || entry.status >= 400) return [];
    const { verb, resource, object } = parseRequest(entry);
    return verb === 'create' && resource === 'pods' ? object.replace('Pod ', '') : [];
  });
  return new Set(names);
}

function toComponentRow(name: string, { components, parts }: ClusterView): PartPicture {
  const learnerParts = parts.filter((part) => part.own).map(({ exercise }) => exercise);
  const members = components.filter((component) => rowNameOf(component.name) === name);
  const mine = members.some((component) => component.parts.some((id) => learnerParts.includes(id)));
  const stopped = members
    .filter((component) => component.stopped)
    .map((component) => component.name);
  if (stopped.length === 0) return { name, mine };
  return {
    name,
    mine,
    note: t('stopped: {components}', { components: stopped.join(', ') }),
    isWrong: true,
  };
}

function toCallPicture(request: LoggedRequest): CallPicture {
  // Phrases the request as an imperative, like the learner's own in the log, and shortens the Pod
  // name.
  const text = formatRequest({ ...request, who: 'you' }).replace(/(?<=Pod )\S+/, shortName);
  const label = request.status >= 400 ? `${text}: ✗ ${request.status}` : text;
  return { from: rowNameOf(request.who), to: 'apiserver', label, mine: request.own };
}

/** Returns the picture row for a component. All controllers share one row. */
function rowNameOf(component: string): string {
  return /(controller|collector|autoscaler)$/.test(component) ? 'controllers' : component;
}

function podStateOf(
  { state, isWell }: ObjectView,
  node: NodeView | undefined,
): PodPicture['state'] {
  if (/Terminating|Completed/.test(state)) return 'leaving';
  if (!node) return 'waiting';
  if (!node.ready || /BackOff|Err|Fail|Evicted|OOM|Invalid|OutOf/.test(state)) return 'failing';
  return isWell ? 'running' : 'starting';
}
