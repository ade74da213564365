import {
  type CompactionResponse,
  type Compare,
  type DeleteRangeOptions,
  type DeleteRangeResponse,
  EtcdError,
  type KeyValue,
  type KeyValueEvent,
  type LeaseGrantResponse,
  type LeaseKeepAliveResponse,
  type LeaseRevokeResponse,
  type LeaseTimeToLiveResponse,
  type PutOptions,
  type RangeOptions,
  type RangeResponse,
  type RequestOp,
  type ResponseOp,
  type TxnRequest,
  type TxnResponse,
} from 'course/kit';
import type { RealEtcd } from './real-etcd.ts';

// A message of etcd's JSON gateway, where bytes are base64, 64-bit numbers are strings, and zero or
// empty fields are omitted.

export type Json = Record<string, unknown>;

/** Thrown when real etcd rejects a request. The message is the one that etcd's clients print. */
export class RealEtcdError extends Error {
  override readonly name = 'RealRefusal';
}

const paths = {
  put: '/v3/kv/put',
  range: '/v3/kv/range',
  deleteRange: '/v3/kv/deleterange',
} as const;

/**
 * A client for a real etcd server that uses the request and response types of `course/kit`, so that
 * tests can compare a reference solution with etcd. Every method throws RealEtcdError if etcd
 * rejects the request.
 */
export class EtcdGateway {
  constructor(private readonly etcd: RealEtcd) {}

  /** Runs a single operation outside a transaction. */
  async run(operation: RequestOp): Promise<ResponseOp> {
    const [request] = Object.values(encodeRequestOp(operation));
    return decodeResponseOp(operation, await this.post(paths[operation.op], request as Json));
  }

  async compact(revision: number): Promise<CompactionResponse> {
    return {
      revision: getRevision(await this.post('/v3/kv/compaction', { revision: String(revision) })),
    };
  }

  /** Runs all operations in one unconditional transaction. */
  async write(
    operations: readonly RequestOp[],
  ): Promise<{ revision: number; responses: readonly ResponseOp[] }> {
    const request = { compare: [], success: operations, failure: [] };
    const { revision, responses } = await this.txn(request);
    return { revision, responses };
  }

  async txn({ compare, success, failure }: TxnRequest): Promise<TxnResponse> {
    const reply = await this.post('/v3/kv/txn', {
      compare: compare.map(encodeCompare),
      success: success.map(encodeRequestOp),
      failure: failure.map(encodeRequestOp),
    });
    const succeeded = reply.succeeded === true;
    const ran = succeeded ? success : failure;
    const responses = decodeList(reply.responses).map((item, i) =>
      decodeResponseOp(ran[i] as RequestOp, Object.values(item)[0] as Json),
    );
    return { revision: getRevision(reply), succeeded, responses };
  }

  /** Grants a lease with the given id. */
  async grant(id: number, ttlSeconds: number): Promise<LeaseGrantResponse> {
    const reply = await this.post('/v3/lease/grant', { ID: String(id), TTL: String(ttlSeconds) });
    return { id: decodeNumber(reply.ID), ttl: decodeNumber(reply.TTL) };
  }

  async revoke(id: number): Promise<LeaseRevokeResponse> {
    return { revision: getRevision(await this.post('/v3/lease/revoke', { ID: String(id) })) };
  }

  /**
   * Renews a lease. For an unknown lease, the stream responds with a TTL of 0. Like etcd's clients,
   * this method turns that into an error.
   */
  async keepAlive(id: number): Promise<LeaseKeepAliveResponse> {
    const reply = await this.post('/v3/lease/keepalive', { ID: String(id) });
    const { ID, TTL } = reply.result as Json;
    if (decodeNumber(TTL) <= 0) throw new RealEtcdError(new EtcdError('LeaseNotFound').message);
    return { id: decodeNumber(ID), ttl: decodeNumber(TTL) };
  }

  async timeToLive(id: number): Promise<LeaseTimeToLiveResponse> {
    const reply = await this.post('/v3/lease/timetolive', { ID: String(id), keys: true });
    const keys = ((reply.keys ?? []) as unknown[]).map(decodeBase64);
    return {
      id: decodeNumber(reply.ID),
      ttl: decodeNumber(reply.TTL),
      grantedTtl: decodeNumber(reply.grantedTTL),
      keys,
    };
  }

  /** Returns the ids of all leases, in etcd's order. */
  async leases(): Promise<number[]> {
    const reply = await this.post('/v3/lease/leases', {});
    return decodeList(reply.leases).map(({ ID }) => decodeNumber(ID));
  }

  /**
   * Watches all keys and returns the events from `fromRevision` up to and including `lastRevision`.
   */
  async changes(fromRevision: number, lastRevision: number): Promise<KeyValueEvent[]> {
    const watchAllKeys = {
      key: encodeBase64('\0'),
      range_end: encodeBase64('\0'),
      start_revision: String(fromRevision),
    };
    const events: KeyValueEvent[] = [];
    if (fromRevision > lastRevision) return events;
    for await (const message of this.etcd.stream('/v3/watch', { create_request: watchAllKeys })) {
      const { result } = message as { result: Json };
      if (result.canceled) throw new RealEtcdError(String(result.cancel_reason));
      events.push(...decodeList(result.events).map(decodeEvent));
      if ((events.at(-1)?.kv.modRevision ?? 0) >= lastRevision) break;
    }
    return events;
  }

  private async post(path: string, body: object): Promise<Json> {
    const reply = (await this.etcd.post(path, body)) as Json;
    // etcd 3.5 and later omit `error`.
    const errorMessage = reply.error ?? (reply.code === undefined ? undefined : reply.message);
    if (errorMessage !== undefined) throw new RealEtcdError(String(errorMessage));
    return reply;
  }
}

const compareResults = { '=': 'EQUAL', '!=': 'NOT_EQUAL', '>': 'GREATER', '<': 'LESS' } as const;
const compareTargets = {
  version: 'version',
  create: 'create_revision',
  mod: 'mod_revision',
  lease: 'lease',
};

function encodeCompare(compare: Compare): Json {
  const { key, target } = compare;
  const encoded = {
    key: encodeBase64(key),
    target: target.toUpperCase(),
    result: compareResults[compare.result],
  };
  if (compare.target === 'value') return { ...encoded, value: encodeBase64(compare.than) };
  return { ...encoded, [compareTargets[compare.target]]: String(compare.than) };
}

function encodeRequestOp(operation: RequestOp): Json {
  switch (operation.op) {
    case 'put':
      return { request_put: encodePutRequest(operation.key, operation.value, operation) };
    case 'range':
      return { request_range: encodeRangeRequest(operation.key, operation) };
    case 'deleteRange':
      return { request_delete_range: encodeDeleteRequest(operation.key, operation) };
  }
}

function decodeResponseOp(operation: RequestOp, reply: Json): ResponseOp {
  if (operation.op === 'range') return decodeRangeResponse(reply);
  if (operation.op === 'deleteRange') return decodeDeleteResponse(reply, operation);
  const revision = getRevision(reply);
  return reply.prev_kv ? { revision, prevKv: decodeKeyValue(reply.prev_kv as Json) } : { revision };
}

function encodePutRequest(key: string, value: string, options: PutOptions = {}): Json {
  return {
    key: encodeBase64(key),
    value: encodeBase64(value),
    lease: String(options.lease ?? 0),
    prev_kv: options.prevKv,
    ignore_lease: options.ignoreLease,
  };
}

function encodeRangeRequest(key: string, options: RangeOptions = {}): Json {
  return {
    ...encodeKeyRange(key, options),
    revision: String(options.revision ?? 0),
    limit: String(options.limit ?? 0),
    sort_target: options.sort?.target.toUpperCase(),
    sort_order: options.sort?.order.toUpperCase(),
    keys_only: options.keysOnly,
    count_only: options.countOnly,
  };
}

function decodeRangeResponse(reply: Json): RangeResponse {
  return {
    revision: getRevision(reply),
    kvs: decodeList(reply.kvs).map(decodeKeyValue),
    count: decodeNumber(reply.count),
    more: reply.more === true,
  };
}

function encodeDeleteRequest(key: string, options: DeleteRangeOptions = {}): Json {
  return { ...encodeKeyRange(key, options), prev_kv: options.prevKv };
}

function decodeDeleteResponse(reply: Json, options: DeleteRangeOptions = {}): DeleteRangeResponse {
  const decoded = { revision: getRevision(reply), deleted: decodeNumber(reply.deleted) };
  return options.prevKv
    ? { ...decoded, prevKvs: decodeList(reply.prev_kvs).map(decodeKeyValue) }
    : decoded;
}

export function decodeEvent(json: Json): KeyValueEvent {
  return {
    type: json.type === 'DELETE' ? 'DELETE' : 'PUT',
    kv: decodeKeyValue(json.kv as Json),
    ...(json.prev_kv !== undefined && { prevKv: decodeKeyValue(json.prev_kv as Json) }),
  };
}

function decodeKeyValue(json: Json): KeyValue {
  return {
    key: decodeBase64(json.key),
    value: decodeBase64(json.value),
    createRevision: decodeNumber(json.create_revision),
    modRevision: decodeNumber(json.mod_revision),
    version: decodeNumber(json.version),
    lease: decodeNumber(json.lease),
  };
}

/**
 * Encodes a key range. A missing end stays missing, because the server would read an empty one as
 * "everything from this key on".
 */
export function encodeKeyRange(key: string, { rangeEnd }: { rangeEnd?: string }): Json {
  return {
    key: encodeBase64(key),
    range_end: rangeEnd === undefined ? undefined : encodeBase64(rangeEnd),
  };
}

function getRevision(reply: Json): number {
  return decodeNumber((reply.header as Json | undefined)?.revision);
}

export function decodeNumber(value: unknown): number {
  return Number(value ?? 0);
}

export function decodeList(value: unknown): Json[] {
  return (value ?? []) as Json[];
}

function encodeBase64(text: string): string {
  return Buffer.from(text).toString('base64');
}

function decodeBase64(value: unknown): string {
  return Buffer.from(String(value ?? ''), 'base64').toString();
}
