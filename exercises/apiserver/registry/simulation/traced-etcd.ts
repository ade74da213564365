import type {
  CompactionResponse,
  DeleteRangeOptions,
  DeleteRangeResponse,
  KeyValueStore,
  PutOptions,
  PutResponse,
  RangeOptions,
  RangeResponse,
  TxnRequest,
  TxnResponse,
  Unstructured,
  WatchOptions,
  WatchResponse,
} from 'course/kit';
import { joinSentences, t } from '#simulation';
import { namespace } from './request.ts';
import { passStage, type StageResult } from './stages.ts';

/**
 * Wraps etcd to report the registry's reads and writes to `onStage`. It can also inject a competing
 * write.
 */
export class TracedEtcd implements KeyValueStore {
  /** If true, another apiserver writes the same key just before the next transaction. */
  rival = false;
  private rivalWriteCount = 0;

  constructor(
    private readonly etcd: KeyValueStore,
    private readonly onStage: (result: StageResult) => void,
  ) {}

  put(key: string, value: string, options?: PutOptions): PutResponse {
    return this.etcd.put(key, value, options);
  }

  range(key: string, options: RangeOptions = {}): RangeResponse {
    const response = this.etcd.range(key, options);
    this.onStage(
      options.rangeEnd === undefined ? describeRead(key, response) : describeRange(key, response),
    );
    return response;
  }

  deleteRange(key: string, options?: DeleteRangeOptions): DeleteRangeResponse {
    return this.etcd.deleteRange(key, options);
  }

  txn(request: TxnRequest): TxnResponse {
    const key = request.compare[0]?.key;
    const rivalNarration = this.rival && key ? this.writeAsRival(key) : '';
    this.rival = false;
    const response = this.etcd.txn(request);
    this.onStage(describeWrite(request, response, rivalNarration));
    return response;
  }

  compact(revision: number): CompactionResponse {
    return this.etcd.compact(revision);
  }

  watch(key: string, options?: WatchOptions): number {
    return this.etcd.watch(key, options);
  }

  drain(watchId: number): readonly WatchResponse[] {
    return this.etcd.drain(watchId);
  }

  cancel(watchId: number): void {
    this.etcd.cancel(watchId);
  }

  /**
   * Makes the competing write: sets the object's status, or creates the object if it doesn't exist.
   * Returns the narration.
   */
  private writeAsRival(key: string): string {
    this.rivalWriteCount += 1;
    const [stored] = this.etcd.range(key).kvs;
    const object = stored
      ? (JSON.parse(stored.value) as Unstructured)
      : createRivalObject(key, this.rivalWriteCount);
    const next = stored ? { ...object, status: { observed: this.rivalWriteCount } } : object;
    const { revision } = this.etcd.put(key, JSON.stringify(next));
    const values = { name: nameFromKey(key), revision };
    return stored
      ? t('Just then, another apiserver sets the status of {name} at revision {revision}.', values)
      : t('Just then, another apiserver creates {name} at revision {revision}.', values);
  }
}

function createRivalObject(key: string, number: number): Unstructured {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    spec: { replicas: 2 },
    metadata: {
      name: nameFromKey(key),
      namespace,
      uid: `rival-${number}`,
      generation: 1,
      creationTimestamp: '2025-01-01T00:00:00Z',
      labels: { tier: 'back', env: 'dev' },
    },
  };
}

function describeRead(key: string, { kvs: [kv] }: RangeResponse): StageResult {
  const note = kv
    ? t('{name} is stored at version {version}', {
        name: nameFromKey(key),
        version: kv.modRevision,
      })
    : t('no {name} is stored', { name: nameFromKey(key) });
  return passStage('reading', note, t('Reading: {note}.', { note }));
}

function describeRange(key: string, { kvs, revision }: RangeResponse): StageResult {
  const note = t('{count} of {key} at revision {revision}', { count: kvs.length, key, revision });
  return passStage('reading', note, t('Reading: etcd returns {note}.', { note }));
}

function describeWrite(
  request: TxnRequest,
  response: TxnResponse,
  rivalNarration: string,
): StageResult {
  const { revision, succeeded } = response;
  const [condition, failure] = describeCondition(request);
  const operation = request.success.some(({ op }) => op === 'put')
    ? t('operation::put')
    : t('operation::deletion');
  const intro = t('Writing: the registry asks etcd for a {operation}, {condition}.', {
    operation,
    condition,
  });
  if (succeeded)
    return passStage(
      'writing',
      t('{operation} at revision {revision}, {condition}', { operation, revision, condition }),
      joinSentences([
        rivalNarration,
        intro,
        t('It succeeds at revision {revision}.', { revision }),
      ]),
    );
  const note = t('{operation} failed: {failure}', { operation, failure });
  const sentence = joinSentences([
    rivalNarration,
    intro,
    t('The condition fails, so nothing is written.'),
  ]);
  return { stage: 'writing', outcome: 'retried', note, sentence };
}

/**
 * Describes a transaction's condition, and what it means if it fails. A registry uses only one: that
 * the key hasn't been written since it was read.
 */
function describeCondition({ compare: [first] }: TxnRequest): [condition: string, failure: string] {
  if (first?.target !== 'mod') return [t('with a custom condition'), t("its condition wasn't met")];
  const { key, than } = first;
  const values = { name: nameFromKey(key), version: than };
  return than === 0
    ? [t("if {name} doesn't exist", values), t('{name} exists by now', values)]
    : [
        t('if {name} is still at version {version}', values),
        t('{name} is no longer at version {version}', values),
      ];
}

function nameFromKey(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1);
}
