import {
  ApiError,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Stored,
} from 'course/kit';

export type Volume = Stored<PersistentVolume>;
export type Claim = Stored<PersistentVolumeClaim>;

/** The access modes, as `kubectl get` shows them. */
const modes = {
  RWO: 'ReadWriteOnce',
  ROX: 'ReadOnlyMany',
  RWX: 'ReadWriteMany',
  /** Its name begins like that of the first one. */
  RWOP: 'ReadWriteOncePod',
} as const;
type Mode = keyof typeof modes;

/** What the apiserver says of each object. */
const stored = { resourceVersion: '1', creationTimestamp: '2025-01-01T00:00:00Z' };
const later = '2025-01-01T01:00:00Z';

/** What volumes and claims have in common. */
interface Facts {
  readonly modes?: readonly Mode[];
  readonly mode?: 'Filesystem' | 'Block';
  readonly type?: string;
}

/** What a volume of a test may say of itself, in few words. */
export interface VolumeFacts extends Facts {
  readonly labels?: Record<string, string>;
  /** Whom it is reserved for. */
  readonly claim?: { readonly name?: string; readonly namespace?: string; readonly uid?: string };
  readonly phase?: string;
  readonly policy?: 'Retain' | 'Delete' | 'Recycle';
}

/** A volume that people made. */
export function volume(name: string, size: string, facts: VolumeFacts = {}): Volume {
  const { labels, claim: of, phase, policy, type } = facts;
  return {
    metadata: { ...stored, name, uid: `uid-${name}`, ...(labels && { labels }) },
    spec: {
      capacity: { storage: size },
      ...common(facts),
      ...(type !== undefined && { storageClassName: type }),
      ...(of && { claimRef: { kind: 'PersistentVolumeClaim', namespace: 'default', ...of } }),
      ...(policy && { persistentVolumeReclaimPolicy: policy }),
    },
    ...(phase && { status: { phase } }),
  } as Volume;
}

/** What a claim of a test may say of itself. */
export interface ClaimFacts extends Facts {
  readonly selector?: Record<string, string>;
  /** The volume that it names. */
  readonly on?: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly phase?: string;
  /** It is being deleted. */
  readonly leaving?: boolean;
}

/** A claim in the namespace default, with the uid `uid-name`. */
export function claim(name: string, size: string, facts: ClaimFacts = {}): Claim {
  const { selector, on, namespace = 'default', uid = `uid-${name}`, phase, type, leaving } = facts;
  return {
    metadata: { ...stored, name, namespace, uid, ...(leaving && { deletionTimestamp: later }) },
    spec: {
      resources: { requests: { storage: size } },
      ...common(facts),
      ...(type !== undefined && { storageClassName: type }),
      ...(selector && { selector: { matchLabels: selector } }),
      ...(on !== undefined && { volumeName: on }),
    },
    ...(phase && { status: { phase } }),
  } as Claim;
}

function common({ modes: short = ['RWO'], mode }: Facts) {
  return { accessModes: short.map((each) => modes[each]), ...(mode && { volumeMode: mode }) };
}

/** The claim of most tests. It asks for 3Gi. */
export const data = claim('data', '3Gi');

/** What a volume says that belongs to this claim. */
export const ofData = { name: 'data', uid: 'uid-data' };

/** A refusal that a test plans. */
export const failed = new ApiError({
  code: 500,
  reason: 'InternalError',
  message: 'etcd is unavailable',
});
