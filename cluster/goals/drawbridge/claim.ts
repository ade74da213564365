import type { KeyValue } from 'course/kit';

/** The latest lock that was taken safely. It's saved because a restart clears etcd's audit. */
export interface Claim extends Pick<KeyValue, 'createRevision' | 'lease'> {
  readonly leader: number;
  readonly stage: 'taken' | 'survived' | 'released';
}
