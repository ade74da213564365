import { type ContainerStatus, isPodReady, type Pod, parseTime, type Stored } from 'course/kit';
import { msg, type Span, span, type Tone, t } from '#simulation';
import { probeNames } from '#small-cluster';
import type { ContainerTimelines } from './container-timelines.ts';
import { type FakeProcesses, probeTypes } from './web-pod.ts';

/** The state that the picture shows. */
export interface PodView {
  /** Undefined while no Pod is bound to the node. */
  readonly pod: Stored<Pod> | undefined;
  readonly now: number;
  /** When the Pod was bound, in milliseconds. */
  readonly boundAt: number;
  readonly processes: FakeProcesses;
  readonly timelines: ContainerTimelines;
  /** When each container in crash loop backoff will restart, by name. */
  readonly startsAt: ReadonlyMap<string, number>;
}

type PodSummary = Readonly<
  Record<'title' | 'phase' | 'ready' | 'policy' | 'address' | 'age', Span>
>;

interface ContainerSummary {
  readonly state: Span;
  readonly starts: number;
  /** The probes that have run, each with a symbol per recent result. */
  readonly probes: readonly { readonly type: string; readonly results: readonly Span[] }[];
}

export const noPodMessage = msg('No Pod is bound to n1.');

const phaseTones: Readonly<Record<string, Tone>> = { Running: 'good', Failed: 'bad' };

/** Returns the phrases of the picture's heading. */
export function summarizePod(pod: Stored<Pod>, { now, boundAt }: PodView): PodSummary {
  const { metadata, spec, status } = pod;
  const phase = status?.phase ?? 'Pending';
  return {
    title: span(
      metadata.deletionTimestamp ? t('Pod web on n1, being deleted') : t('Pod web on n1'),
      'strong',
    ),
    phase: span(phase, phaseTones[phase]),
    ready: isPodReady(pod) ? span('Ready True', 'good') : span('Ready False', 'warn'),
    policy: span(`restartPolicy ${spec?.restartPolicy}`),
    address: span(t('address {ip}', { ip: status?.podIP ?? t('address::none yet') })),
    age: span(formatElapsed(now - boundAt)),
  };
}

/** Returns a container's current state. */
export function summarizeContainer(name: string, view: PodView): ContainerSummary {
  const { initContainerStatuses = [], containerStatuses = [] } = view.pod?.status ?? {};
  const status = [...initContainerStatuses, ...containerStatuses].find(
    (each) => each.name === name,
  );
  const probes = probeTypes.map((type) => ({
    type: t(probeNames[type]),
    results: view.processes
      .recentResults(name, type)
      .map((result) => (result === 'success' ? span('✓', 'good') : span('✗', 'bad'))),
  }));
  return {
    state: span(...describeState(status, view.startsAt.get(name), view.now)),
    starts: view.timelines.countStarts(name),
    probes: status?.state?.running ? probes.filter(({ results }) => results.length > 0) : [],
  };
}

/** Formats a duration as minutes and seconds, such as `1:07`. */
export function formatElapsed(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function describeState(
  status: ContainerStatus | undefined,
  startsAt: number | undefined,
  now: number,
): [string, Tone] {
  const { running, terminated, waiting } = status?.state ?? {};
  if (running) {
    const seconds = (now - parseTime(running.startedAt!)) / 1000;
    return [
      t('running for {seconds} s', { seconds: Math.max(0, seconds) }),
      status?.ready ? 'good' : 'accent',
    ];
  }
  if (terminated)
    return [
      t('exited with {exitCode}', { exitCode: terminated.exitCode }),
      terminated.exitCode === 0 ? 'plain' : 'bad',
    ];
  if (startsAt === undefined || !waiting) return [t('waiting for its turn'), 'dim'];
  return [t('restarts in {seconds} s', { seconds: Math.max(0, startsAt - now) / 1000 }), 'warn'];
}
