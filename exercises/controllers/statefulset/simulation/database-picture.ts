import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';
import { banner, type Drawing, plural, type Span, showPanels, span, t } from '#simulation';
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
const podWidth = 10;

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
  return showPanels(
    [banner('db', goal)],
    [{ kind: 'table', widths: [2, 5, 6], columns, gap: 2, header, rows: disks }],
  );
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
