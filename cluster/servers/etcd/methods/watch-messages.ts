import type { KeyValueEvent, WatchOptions } from 'course/kit';
import type { EtcdWatchCall } from '../../../kubernetes/live/etcd-call.ts';
import type { FinalWatchResponse } from '../../../kubernetes/live/etcd-stream.ts';
import type { Draft, Message } from '../protobuf/message-types.ts';
import { readEnd, withoutDefaults } from './read-range.ts';

const filterNames = ['noput', 'nodelete'] as const;

/** What a client wants to watch. */
export function readWatch(request: Message<'WatchCreateRequest'>): EtcdWatchCall {
  const { key, rangeEnd, startRevision, prevKv } = request;
  const filters = request.filters.flatMap((filter) => filterNames[filter] ?? []);
  const options: WatchOptions = {
    ...readEnd(key, rangeEnd),
    ...withoutDefaults({ startRevision: Math.max(0, startRevision), prevKv }),
    ...(filters.length > 0 && { filters }),
  };
  return { call: 'watch', key, options, reportsProgress: true };
}

/** What a watcher is told. */
export function writeWatch(
  {
    revision,
    events,
    canceled = false,
    compactRevision = 0,
    cancelReason = '',
  }: FinalWatchResponse,
  watchId: number,
  header: Draft<'ResponseHeader'>,
): Draft<'WatchResponse'> {
  return {
    header: { ...header, revision },
    watchId,
    canceled,
    compactRevision,
    cancelReason,
    events: events.map(writeEvent),
  };
}

function writeEvent({ type, kv, prevKv }: KeyValueEvent): Draft<'Event'> {
  return { type: type === 'PUT' ? 0 : 1, kv, ...(prevKv && { prevKv }) };
}
