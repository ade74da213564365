import type { KeyValueEvent, WatchOptions } from 'course/kit';
import type { EtcdWatchCall } from '../../../kubernetes/live/etcd-call.ts';
import type { FinalWatchResponse } from '../../../kubernetes/live/etcd-stream.ts';
import type { Message, MessageInit } from '../protobuf/message-types.ts';
import { toRangeEnd, withoutDefaults } from './range-options.ts';

const filterNames = ['noput', 'nodelete'] as const;

/** Converts a gRPC watch request to a backend call. */
export function toWatchCall(request: Message<'WatchCreateRequest'>): EtcdWatchCall {
  const { key, rangeEnd, startRevision, prevKv } = request;
  const filters = request.filters.flatMap((filter) => filterNames[filter] ?? []);
  const options: WatchOptions = {
    ...toRangeEnd(key, rangeEnd),
    ...withoutDefaults({ startRevision: Math.max(0, startRevision), prevKv }),
    ...(filters.length > 0 && { filters }),
  };
  return { call: 'watch', key, options, reportsProgress: true };
}

/** Converts a backend watch response to its gRPC message. */
export function toWatchMessage(
  {
    revision,
    events,
    canceled = false,
    compactRevision = 0,
    cancelReason = '',
  }: FinalWatchResponse,
  watchId: number,
  header: MessageInit<'ResponseHeader'>,
): MessageInit<'WatchResponse'> {
  return {
    header: { ...header, revision },
    watchId,
    canceled,
    compactRevision,
    cancelReason,
    events: events.map(toEventMessage),
  };
}

function toEventMessage({ type, kv, prevKv }: KeyValueEvent): MessageInit<'Event'> {
  return { type: type === 'PUT' ? 0 : 1, kv, ...(prevKv && { prevKv }) };
}
