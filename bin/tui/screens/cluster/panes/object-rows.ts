import { fitLine, span } from '../../../../../text/index.ts';
import { t } from '../../../../../text/messages.ts';
import type { ClusterView, ObjectView } from '../../../ports.ts';
import { formatSince } from '../clock-time.ts';
import type { ClusterState } from '../cluster-state.ts';
import { kindOf } from '../log/parse-request.ts';
import type { Row } from '../row.ts';

/** `r` cycles through these first, and then through the rest alphabetically. */
const preferredResources = ['pods', 'deployments', 'replicasets', 'services'];

/** Returns the resources that have objects. Pods are always included. */
export function listResources({ objects }: ClusterView): string[] {
  const present = [...new Set(objects.map(({ resource }) => resource))].sort();
  const preferred = preferredResources.filter((each) => each === 'pods' || present.includes(each));
  return [...preferred, ...present.filter((each) => !preferred.includes(each))];
}

/** Returns the namespaces that have objects. */
export function listNamespaces({ objects }: ClusterView): string[] {
  return [...new Set(objects.map(({ namespace }) => namespace))].filter(Boolean).sort();
}

/** Returns a row for each object of the selected resource and namespace. */
export function objectRows(
  view: ClusterView,
  { resource, namespace }: Pick<ClusterState, 'resource' | 'namespace'>,
): Row[] {
  const shown = view.objects
    .filter((object) => object.resource === resource)
    .filter((object) => namespace === null || !object.namespace || object.namespace === namespace);
  // If all objects share a namespace, showing it would only take space from their names.
  const showsNamespace = new Set(shown.map((object) => object.namespace)).size > 1;
  return shown.map((object) => {
    const name =
      showsNamespace && object.namespace ? `${object.namespace}/${object.name}` : object.name;
    return {
      key: `${object.namespace}/${object.name}`,
      draw: (columns) => drawObject(object, name, columns, view.at),
      describe: () => explainObject(object),
    };
  });
}

const stateColumns = 25;
const nodeColumns = 9;
const timeColumns = 14;

/** Renders an object, omitting the time in narrow terminals. */
function drawObject(object: ObjectView, name: string, columns: number, now: number) {
  const { state, isWell, node = '', ageMs } = object;
  const timeWidth = columns >= 64 ? timeColumns : 0;
  const nameWidth = Math.min(40, columns - stateColumns - nodeColumns - timeWidth);
  return [
    ...fitLine([span(truncateStart(name, nameWidth - 1))], nameWidth - 1),
    span(' '),
    ...fitLine([span(state, isWell ? 'pass' : 'warning')], stateColumns - 1),
    span(' '),
    ...fitLine([span(node)], nodeColumns),
    ...(timeWidth > 0
      ? [span(t('since {time}', { time: formatSince(now - ageMs, now) }), 'muted')]
      : []),
  ];
}

/** Truncates a name from the start, because a Deployment's Pods only differ in their suffix. */
function truncateStart(name: string, columns: number): string {
  return name.length <= columns ? name : `…${name.slice(1 - columns)}`;
}

function explainObject({ resource, namespace, name, node, isWell }: ObjectView): string {
  const command = `kubectl describe ${kindOf(resource).toLowerCase()} ${name}`;
  const namespaceFlag = namespace && namespace !== 'default' ? ` -n ${namespace}` : '';
  const detailsHint = t('Run `{command}` for details.', { command: command + namespaceFlag });
  if (resource !== 'pods' || isWell) return detailsHint;
  return node
    ? t('The kubelet on {node} manages this Pod. {detailsHint}', { node, detailsHint })
    : t('This Pod is waiting for the scheduler to pick a node. {detailsHint}', { detailsHint });
}
