import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';
import {
  alignText,
  banner,
  type Drawing,
  type Line,
  line,
  pluralize,
  type Span,
  span,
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
const header = ['ordinal', 'disk', 'Pod'];
const podWidth = 12;
const offline = span('node offline', 'bad');

/** Draws a line for each disk and the Pod that uses it. */
export function drawDatabase({ set, pods, rows, isDisconnected }: DatabaseSnapshot): Drawing {
  const { replicas = 0, template } = set.spec!;
  const goal = `wants ${pluralize(replicas, 'Pod')} with image ${versionOf(template)}`;
  const disks = [...rows].map(([ordinal, count]): [string, string, Span[]] => {
    const pod = pods.find(({ metadata }) => metadata.name === podName(ordinal));
    return [
      String(ordinal),
      `disk-db-${ordinal}: ${pluralize(count, 'row')}`,
      pod
        ? drawPod(pod, isDisconnected && ordinal === disconnectableOrdinal)
        : [span('none', 'dim')],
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

function separateWarning(pod: Line): Line {
  return pod.map((fact) => (fact === offline ? span(`, ${fact.text}`, fact.tone) : fact));
}

function drawPod(pod: Stored<Pod>, isDisconnected: boolean): Span[] {
  const name = `${pod.metadata.name} ${versionOf(pod)}`.padEnd(podWidth);
  return [span(name, 'strong'), drawState(pod), ...(isDisconnected ? [offline] : [])];
}

function drawState(pod: Stored<Pod>): Span {
  if (pod.metadata.deletionTimestamp) return span('being deleted', 'warn');
  if (pod.status?.phase === 'Failed') return span('failed', 'bad');
  return isPodReady(pod) ? span('ready', 'good') : span('not ready', 'warn');
}
