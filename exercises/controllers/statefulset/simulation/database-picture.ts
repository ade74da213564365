import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';
import {
  alignText,
  banner,
  type Drawing,
  type Line,
  line,
  plural,
  type Span,
  span,
  t,
} from '#simulation';
import { disconnectableOrdinal } from './fake-nodes.ts';
import { podName, versionOf } from './part.ts';

/** The state shown in the picture. */
interface DatabaseSnapshot {
  readonly set: StatefulSet;
  readonly pods: readonly Stored<Pod>[];
  /** The number of database rows on each disk, by ordinal. */
  readonly rows: ReadonlyMap<number, number>;
  readonly isDisconnected: boolean;
}

const columns = [0, 10, 32];
const podWidth = 12;

/** Draws a line for each disk and the Pod that uses it. */
export function drawDatabase({ set, pods, rows, isDisconnected }: DatabaseSnapshot): Drawing {
  const { replicas = 0, template } = set.spec!;
  const goal = plural(
    'wants {count} Pod with image {version}',
    'wants {count} Pods with image {version}',
    replicas,
    { version: versionOf(template) },
  );
  const header = [t('database::ordinal'), t('database::disk'), 'Pod'];
  const disks = [...rows].map(([ordinal, count]): [string, string, Span[]] => {
    const pod = pods.find(({ metadata }) => metadata.name === podName(ordinal));
    return [
      String(ordinal),
      plural('{disk}: {count} row', '{disk}: {count} rows', count, { disk: `disk-db-${ordinal}` }),
      pod
        ? drawPod(pod, isDisconnected && ordinal === disconnectableOrdinal)
        : [span(t('object::none'), 'dim')],
    ];
  });
  return {
    picture: [
      line(`db ${goal}`),
      line(),
      line(span(alignText(columns, header), 'dim')),
      ...disks.map(([ordinal, disk, pod]) =>
        line(alignText(columns, [ordinal, disk, '']), ...separateWarning(pod)),
      ),
    ],
    panels: [banner('db', goal), { kind: 'table', widths: [2, 5, 6], header, rows: disks }],
  };
}

/** Puts a comma before the warning that may follow a Pod's name and state. */
function separateWarning(pod: Line): Line {
  const warnings = pod.slice(2).map(({ text, tone }) => span(t('clauses::, ') + text, tone));
  return [...pod.slice(0, 2), ...warnings];
}

function drawPod(pod: Stored<Pod>, isDisconnected: boolean): Span[] {
  const name = `${pod.metadata.name} ${versionOf(pod)}`.padEnd(podWidth);
  const warnings = isDisconnected ? [span(t('node offline'), 'bad')] : [];
  return [span(name, 'strong'), drawState(pod), ...warnings];
}

function drawState(pod: Stored<Pod>): Span {
  if (pod.metadata.deletionTimestamp) return span(t('object::being deleted'), 'warn');
  if (pod.status?.phase === 'Failed') return span(t('database::failed'), 'bad');
  return isPodReady(pod) ? span(t('pod::ready'), 'good') : span(t('not ready'), 'warn');
}
