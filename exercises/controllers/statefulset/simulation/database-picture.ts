import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';
import { type Line, line, pluralize, type Span, span } from '#simulation';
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

const [ordinalWidth, diskWidth, podWidth] = [10, 22, 12];

/** Draws a line for each disk and the Pod that uses it. */
export function drawDatabase({ set, pods, rows, isDisconnected }: DatabaseSnapshot): Line[] {
  const { replicas = 0, template } = set.spec!;
  const heading = `${'ordinal'.padEnd(ordinalWidth)}${'disk'.padEnd(diskWidth)}Pod`;
  return [
    line(`db wants ${pluralize(replicas, 'Pod')} with image ${versionOf(template)}`),
    line(),
    line(span(heading, 'dim')),
    ...[...rows].map(([ordinal, count]) => {
      const pod = pods.find(({ metadata }) => metadata.name === podName(ordinal));
      const disk = `disk-db-${ordinal}: ${pluralize(count, 'row')}`;
      return line(
        String(ordinal).padEnd(ordinalWidth) + disk.padEnd(diskWidth),
        ...(pod
          ? drawPod(pod, isDisconnected && ordinal === disconnectableOrdinal)
          : [span('none', 'dim')]),
      );
    }),
  ];
}

function drawPod(pod: Stored<Pod>, isDisconnected: boolean): Span[] {
  const name = `${pod.metadata.name} ${versionOf(pod)}`.padEnd(podWidth);
  return [
    span(name, 'strong'),
    drawState(pod),
    ...(isDisconnected ? [span(', node offline', 'bad')] : []),
  ];
}

function drawState(pod: Stored<Pod>): Span {
  if (pod.metadata.deletionTimestamp) return span('being deleted', 'warn');
  if (pod.status?.phase === 'Failed') return span('failed', 'bad');
  return isPodReady(pod) ? span('ready', 'good') : span('not ready', 'warn');
}
