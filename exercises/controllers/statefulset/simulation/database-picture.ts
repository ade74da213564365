import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';
import { countNoun, type Line, line, type Span, span } from '#simulation';
import { remote } from './nodes.ts';
import { podName, versionOf } from './part.ts';

/** What is to be seen. */
interface Scene {
  readonly set: StatefulSet;
  readonly pods: readonly Stored<Pod>[];
  /** The rows on each disk, by its ordinal. */
  readonly rows: ReadonlyMap<number, number>;
  readonly isCut: boolean;
}

const [ordinalWidth, diskWidth, podWidth] = [10, 22, 12];

/** A line for each disk, with the Pod that uses it. */
export function databasePicture({ set, pods, rows, isCut }: Scene): Line[] {
  const { replicas = 0, template } = set.spec!;
  const head = `${'ordinal'.padEnd(ordinalWidth)}${'disk'.padEnd(diskWidth)}Pod`;
  return [
    line(`db wants ${countNoun(replicas, 'Pod')} with image ${versionOf(template)}`),
    line(),
    line(span(head, 'dim')),
    ...[...rows].map(([ordinal, count]) => {
      const pod = pods.find(({ metadata }) => metadata.name === podName(ordinal));
      const disk = `disk-db-${ordinal}: ${countNoun(count, 'row')}`;
      return line(
        String(ordinal).padEnd(ordinalWidth) + disk.padEnd(diskWidth),
        ...(pod ? tellPod(pod, isCut && ordinal === remote) : [span('none', 'dim')]),
      );
    }),
  ];
}

function tellPod(pod: Stored<Pod>, isCut: boolean): Span[] {
  const name = `${pod.metadata.name} ${versionOf(pod)}`.padEnd(podWidth);
  return [span(name, 'strong'), stateOf(pod), ...(isCut ? [span(', node offline', 'bad')] : [])];
}

function stateOf(pod: Stored<Pod>): Span {
  if (pod.metadata.deletionTimestamp) return span('being deleted', 'warn');
  if (pod.status?.phase === 'Failed') return span('failed', 'bad');
  return isPodReady(pod) ? span('ready', 'good') : span('not ready', 'warn');
}
