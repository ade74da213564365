import { type Deployment, parseTime, type ReplicaSet, revisionOf, type Stored } from 'course/kit';
import {
  banner,
  type Cell,
  chip,
  type Drawing,
  msg,
  type Span,
  showPanels,
  span,
  t,
} from '#simulation';
import { formatDeployment, sizeOf, versionOf } from './part.ts';
import type { PodSimulator } from './pod-simulator.ts';

/** The state shown in the picture. */
export interface RolloutSnapshot {
  readonly deployment: Stored<Deployment>;
  /** Newest revision first. */
  readonly sets: readonly Stored<ReplicaSet>[];
  readonly podSimulator: PodSimulator;
  readonly maxPods: number;
  readonly minAvailable: number;
  readonly now: number;
}

const podStyles = {
  available: { symbol: '●', tone: 'accent', label: msg('rollout::available') },
  starting: { symbol: '○', tone: 'warn', label: msg('rollout::starting') },
  crashing: { symbol: '✗', tone: 'bad', label: msg('rollout::crashing') },
  unready: { symbol: '!', tone: 'bad', label: msg('not ready') },
  terminating: { symbol: '◌', tone: 'dim', label: msg('rollout::terminating') },
} as const;

/**
 * Draws the Deployment, its ReplicaSets and their Pods, the surge and availability limits, and the
 * conditions.
 */
export function drawRollout(snapshot: RolloutSnapshot): Drawing {
  const { deployment, sets, podSimulator, maxPods, minAvailable } = snapshot;
  const { maxSurge, maxUnavailable } = deployment.spec?.strategy?.rollingUpdate ?? {};
  const title = formatDeployment(deployment);
  const settings = [
    `replicas ${sizeOf(deployment)}`,
    `maxSurge ${maxSurge}`,
    `maxUnavailable ${maxUnavailable}`,
  ];
  const paused = span(deployment.spec?.paused ? t('rollout::PAUSED') : '', 'warn');
  const oldestFirst = sets.toReversed();
  const drawVersion = (set: ReplicaSet) =>
    chip(versionOf(set), versionOf(set) === versionOf(deployment) ? 'accent' : 'plain');
  const requested = oldestFirst.flatMap((set) => Array<Span>(sizeOf(set)).fill(drawVersion(set)));
  const available = oldestFirst.flatMap((set) =>
    podSimulator.podsOf(set, 'available').map(() => drawVersion(set)),
  );
  const limits = [
    [
      span(t('rollout::requested'), 'dim'),
      drawBar(requested, maxPods),
      t('rollout::{count}, at most {maxPods}', { count: requested.length, maxPods }),
    ],
    [
      span(t('rollout::available'), 'dim'),
      drawBar(available, minAvailable),
      t('rollout::{count}, at least {minAvailable}', { count: available.length, minAvailable }),
    ],
  ];
  const rows = sets.map((set) => buildSetRow(set, snapshot));
  const conditions = ['Available', 'Progressing'].map((type) => buildConditionRow(type, snapshot));

  const header = ['ReplicaSet', 'revision', t('rollout::size'), t('rollout::Pods')];
  const legend = Object.values(podStyles).map(({ symbol, label }) => `${symbol} ${t(label)}`);
  return showPanels(
    [
      banner(title, ...settings, paused),
      { kind: 'table', widths: [4, 14, 6], columns: [0, 11, 53], rows: limits },
    ],
    [
      {
        kind: 'table',
        widths: [4, 3, 2, 12],
        columns: [0, 12, 22, 28],
        capacity: 5,
        header,
        rows,
        legend,
      },
    ],
    [{ kind: 'table', widths: [4, 9, 5], columns: [0, 12, 47], rows: conditions }],
  );
}

function buildSetRow(
  set: Stored<ReplicaSet>,
  { deployment, podSimulator }: RolloutSnapshot,
): Cell[] {
  const version = versionOf(set);
  const owned = podSimulator.pods.filter(({ set: name }) => name === set.metadata.name);
  const isNew = version === versionOf(deployment);
  return [
    isNew ? span(t('rollout::{version} ◂ new', { version }), 'strong') : version,
    String(revisionOf(set)),
    String(sizeOf(set)),
    Object.entries(podStyles).flatMap(([state, { symbol, tone }]) =>
      owned
        .filter((pod) => pod.state === state)
        .map(() => chip(`${symbol}${version}`, state === 'available' && !isNew ? 'plain' : tone)),
    ),
  ];
}

/** Draws the Pods and a vertical line at the limit. Empty slots fill the gap up to the limit. */
function drawBar(pods: readonly Span[], limit: number): Span[] {
  const slots = Array.from(
    { length: Math.max(pods.length, limit) },
    (_, i) => pods[i] ?? chip('··', 'dim'),
  );
  return slots.toSpliced(limit, 0, span('│', 'strong'));
}

function buildConditionRow(type: string, { deployment, now }: RolloutSnapshot): Cell[] {
  const condition = deployment.status?.conditions?.find((each) => each.type === type);
  if (!condition) return [];
  const { status, reason, lastUpdateTime } = condition;
  const { paused, progressDeadlineSeconds } = deployment.spec ?? {};
  const row = [
    span(type, 'dim'),
    span(`${status}  ${reason}`, status === 'False' ? 'bad' : 'plain'),
  ];
  if (type !== 'Progressing' || status === 'False') return row;
  if (reason === 'NewReplicaSetAvailable' || paused) return row;
  const elapsedSeconds = Math.round((now - parseTime(lastUpdateTime ?? '')) / 1000);
  return [
    ...row,
    span(
      t('rollout::{elapsed} s of {deadline} s elapsed', {
        elapsed: elapsedSeconds,
        deadline: String(progressDeadlineSeconds),
      }),
      'dim',
    ),
  ];
}
