import { fromKey, type KeyValue, type MultiVersionStore } from 'course/kit';
import {
  type Interval,
  type Marker,
  type Panel,
  type Span,
  span,
  type TimelinePanel,
  type Track,
  t,
} from '#simulation';
import type { Watcher } from './watcher.ts';

/** The user's read of all keys at one revision, with the store's response or its error message. */
export interface RevisionRead {
  readonly revision: number;
  readonly result: readonly KeyValue[] | string;
}

/** The part of the store to draw. */
interface View {
  readonly keys: readonly string[];
  /** The revision that must be visible. */
  readonly focusRevision: number;
}

/** What the picture shows: the history of each key, and where the watchers and the reader are. */
export interface StoreHistory {
  readonly newest: number;
  /** The visible revisions, including those that don't exist yet. */
  readonly range: Interval;
  readonly revisions: readonly Marker[];
  readonly keys: readonly KeyTrack[];
  readonly compaction: CursorTrack | null;
  readonly watchers: readonly (CursorTrack & { readonly isOffline: boolean })[];
  readonly reader: (CursorTrack & { readonly result: Span }) | null;
}

export type KeyTrack = Required<Pick<Track, 'label' | 'bars' | 'events'>>;
export type CursorTrack = Required<Pick<Track, 'label' | 'cursor'>>;

const visibleRevisions = 16;

/** Reads the history from the store itself. */
export function readHistory(
  store: MultiVersionStore,
  watchers: readonly Watcher[],
  lastRead: RevisionRead | null,
  { keys, focusRevision }: View,
): StoreHistory {
  const { revision: newest, compactRevision: compacted } = store;
  const from = Math.max(1, Math.min(newest - visibleRevisions + 2, focusRevision - 1));
  const visible = Array.from({ length: visibleRevisions }, (_, i) => from + i);
  return {
    newest,
    range: { from, to: visible.at(-1)! },
    revisions: visible
      .filter((at) => at <= newest)
      .map((at) => ({
        at,
        ...span(String(at), at === newest ? 'strong' : at < compacted ? 'dim' : 'plain'),
      })),
    keys: readKeyTracks(store, keys),
    compaction: compacted === 0 ? null : toCompactionTrack(compacted),
    watchers: watchers.map((watcher) => toWatcherTrack(watcher, compacted)),
    reader: lastRead && toReaderTrack(lastRead),
  };
}

/** Lays the history out as a timeline, followed by the result of the user's read. */
export function buildHistoryPanels(history: StoreHistory): Panel[] {
  const { range, revisions, keys, compaction, watchers, reader } = history;
  const timeline: TimelinePanel = {
    kind: 'timeline',
    range,
    axis: t('track::revision'),
    ticks: revisions,
    tracks: [...keys, compaction ?? { label: span('') }, ...watchers, ...(reader ? [reader] : [])],
    ...(compaction && { shadedUntil: compaction.cursor.at }),
    legend: {
      bars: [],
      note: t("Each number is a put and shows the key's version. ✗ is a delete."),
    },
  };
  if (!reader) return [timeline];
  return [
    timeline,
    { kind: 'cards', cards: [{ name: t('track::reader'), facts: [reader.result] }] },
  ];
}

/** A key has its version number at each put, `✗` at each delete, and a bar while it exists. */
function readKeyTracks(store: MultiVersionStore, keys: readonly string[]): KeyTrack[] {
  const { revision: newest, compactRevision: compacted } = store;
  const allKeys = { rangeEnd: fromKey };
  const values = new Map(store.range(fromKey, allKeys).kvs.map(({ key, value }) => [key, value]));
  const base = compacted === 0 ? [] : store.range(fromKey, { ...allKeys, revision: compacted }).kvs;
  const allChanges = [...base, ...store.changes(compacted + 1).map(({ kv }) => kv)];
  return keys.map((key) => {
    const changes = allChanges.filter((change) => change.key === key);
    return {
      label: values.has(key) ? span(`${key}=${values.get(key)}`) : span(key, 'dim'),
      bars: changes.flatMap(({ modRevision: from, version }, i) =>
        version === 0
          ? []
          : { from, to: changes[i + 1]?.modRevision ?? newest + 1, tone: 'good' as const },
      ),
      events: changes.map(({ modRevision: at, version }) => ({
        at,
        ...(version === 0 ? span('✗', 'bad') : span(String(version), 'good')),
      })),
    };
  });
}

function toCompactionTrack(at: number): CursorTrack {
  return {
    label: span(t('track::compacted'), 'dim'),
    cursor: {
      at,
      text: t('nothing before {revision} can be read', { revision: at }),
      tone: 'warn',
    },
  };
}

function toWatcherTrack(
  { id, next, isOffline }: Watcher,
  compacted: number,
): StoreHistory['watchers'][number] {
  const offline =
    next <= compacted
      ? span(t('offline, {next} is compacted', { next }), 'bad')
      : span(t('offline, needs {next}', { next }), 'dim');
  return {
    label: span(t('watcher {id}', { id }), isOffline ? 'dim' : 'accent'),
    cursor: {
      at: next,
      ...(isOffline ? offline : span(t('next: {revision}', { revision: next }), 'accent')),
    },
    isOffline,
  };
}

function toReaderTrack({ revision, result }: RevisionRead): StoreHistory['reader'] {
  return {
    label: span(t('track::reader'), 'strong'),
    cursor: { at: revision, text: t('at {revision}', { revision }), tone: 'strong' },
    result:
      typeof result === 'string'
        ? span(t('is rejected: {error}', { error: result }), 'bad')
        : span(
            t('sees {keys}', {
              keys: result.map(({ key, value }) => `${key}=${value}`).join('  ') || t('no keys'),
            }),
            'strong',
          ),
  };
}
