import { fillLine, span } from '../../../../../text/index.ts';
import type { ClusterView, ObjectView } from '../../../ports.ts';
import { formatSince } from '../clock-time.ts';
import type { ClusterState } from '../cluster-state.ts';
import { kindOf } from '../log/read-request.ts';
import type { Row } from '../row.ts';

/** In this order `r` goes through them; others follow. */
const firstResources = ['pods', 'deployments', 'replicasets', 'services'];

/** The resources of which there are objects, Pods always. */
export function resourcesOf({ objects }: ClusterView): string[] {
  const found = [...new Set(objects.map(({ resource }) => resource))].sort();
  const known = firstResources.filter((each) => each === 'pods' || found.includes(each));
  return [...known, ...found.filter((each) => !known.includes(each))];
}

/** The namespaces in which there is something. */
export function namespacesOf({ objects }: ClusterView): string[] {
  return [...new Set(objects.map(({ namespace }) => namespace))].filter(Boolean).sort();
}

/** The objects of the chosen resource and namespace. */
export function objectRows(
  view: ClusterView,
  { resource, namespace }: Pick<ClusterState, 'resource' | 'namespace'>,
): Row[] {
  const shown = view.objects
    .filter((each) => each.resource === resource)
    .filter((each) => namespace === null || !each.namespace || each.namespace === namespace);
  // Where all are in one namespace, its name would only take the room of theirs.
  const isNamed = new Set(shown.map((each) => each.namespace)).size > 1;
  return shown.map((each) => {
    const name = isNamed && each.namespace ? `${each.namespace}/${each.name}` : each.name;
    return {
      key: `${each.namespace}/${each.name}`,
      draw: (columns) => drawObject(each, name, columns, view.at),
      about: () => explainObject(each),
    };
  });
}

const stateColumns = 25;
const nodeColumns = 9;
const timeColumns = 14;

/** In a narrow terminal the time gives way. */
function drawObject(object: ObjectView, name: string, columns: number, now: number) {
  const { state, isWell, node = '', ageMs } = object;
  const time = columns >= 64 ? timeColumns : 0;
  const room = Math.min(40, columns - stateColumns - nodeColumns - time);
  return [
    ...fillLine([span(keepEnd(name, room - 1))], room - 1),
    span(' '),
    ...fillLine([span(state, isWell ? 'pass' : 'warning')], stateColumns - 1),
    span(' '),
    ...fillLine([span(node)], nodeColumns),
    ...(time > 0 ? [span(`since ${formatSince(now - ageMs, now)}`, 'muted')] : []),
  ];
}

/** The Pods of one Deployment differ in the end of their names. */
export function keepEnd(name: string, columns: number): string {
  return name.length <= columns ? name : `…${name.slice(1 - columns)}`;
}

function explainObject({ resource, namespace, name, node, isWell }: ObjectView): string {
  const command = `kubectl describe ${kindOf(resource).toLowerCase()} ${name}`;
  const where = namespace && namespace !== 'default' ? ` -n ${namespace}` : '';
  const more = `Run \`${command}${where}\` for details.`;
  if (resource !== 'pods' || isWell) return more;
  return node
    ? `The kubelet on ${node} manages this Pod. ${more}`
    : `This Pod is waiting for the scheduler to pick a node. ${more}`;
}
