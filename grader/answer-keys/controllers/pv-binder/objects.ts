import {
  ApiError,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Stored,
} from 'course/kit';

export type Volume = Stored<PersistentVolume>;
export type Claim = Stored<PersistentVolumeClaim>;

/** The access modes, keyed by the abbreviations that `kubectl get` shows. */
const modes = {
  RWO: 'ReadWriteOnce',
  ROX: 'ReadOnlyMany',
  RWX: 'ReadWriteMany',
  /** This name starts with `ReadWriteOnce`, which catches prefix matching. */
  RWOP: 'ReadWriteOncePod',
} as const;
type Mode = keyof typeof modes;

/** Metadata that the API server adds to every object. */
const storedMetadata = { resourceVersion: '1', creationTimestamp: '2025-01-01T00:00:00Z' };
const deletedAt = '2025-01-01T01:00:00Z';

/**
 * Options for both volumes and claims. `modes` is the access modes, `mode` the volume mode, and
 * `type` the storage class.
 */
interface StorageOptions {
  readonly modes?: readonly Mode[];
  readonly mode?: 'Filesystem' | 'Block';
  readonly type?: string;
}

/** Shorthand for the volume fields that these tests care about. */
export interface VolumeOptions extends StorageOptions {
  readonly labels?: Record<string, string>;
  /** The claim that it's reserved for. */
  readonly claim?: { readonly name?: string; readonly namespace?: string; readonly uid?: string };
  readonly phase?: string;
  readonly policy?: 'Retain' | 'Delete' | 'Recycle';
}

/** Builds a statically provisioned PersistentVolume. */
export function volume(name: string, size: string, options: VolumeOptions = {}): Volume {
  const { labels, claim: claimRef, phase, policy, type } = options;
  return {
    metadata: { ...storedMetadata, name, uid: `uid-${name}`, ...(labels && { labels }) },
    spec: {
      capacity: { storage: size },
      ...commonSpec(options),
      ...(type !== undefined && { storageClassName: type }),
      ...(claimRef && {
        claimRef: { kind: 'PersistentVolumeClaim', namespace: 'default', ...claimRef },
      }),
      ...(policy && { persistentVolumeReclaimPolicy: policy }),
    },
    ...(phase && { status: { phase } }),
  } as Volume;
}

/** Shorthand for the claim fields that these tests care about. */
export interface ClaimOptions extends StorageOptions {
  readonly selector?: Record<string, string>;
  /** The claim's `spec.volumeName`. */
  readonly on?: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly phase?: string;
  /** Whether the claim is being deleted. */
  readonly isTerminating?: boolean;
}

/**
 * Builds a PersistentVolumeClaim, by default in the namespace `default` with the uid `uid-<name>`.
 */
export function claim(name: string, size: string, options: ClaimOptions = {}): Claim {
  const {
    selector,
    on,
    namespace = 'default',
    uid = `uid-${name}`,
    phase,
    type,
    isTerminating,
  } = options;
  return {
    metadata: {
      ...storedMetadata,
      name,
      namespace,
      uid,
      ...(isTerminating && { deletionTimestamp: deletedAt }),
    },
    spec: {
      resources: { requests: { storage: size } },
      ...commonSpec(options),
      ...(type !== undefined && { storageClassName: type }),
      ...(selector && { selector: { matchLabels: selector } }),
      ...(on !== undefined && { volumeName: on }),
    },
    ...(phase && { status: { phase } }),
  } as Claim;
}

function commonSpec({ modes: abbreviations = ['RWO'], mode }: StorageOptions) {
  return {
    accessModes: abbreviations.map((each) => modes[each]),
    ...(mode && { volumeMode: mode }),
  };
}

/** The claim that most tests use. */
export const dataClaim = claim('data', '3Gi');

/** The `claimRef` of a volume that's bound to `dataClaim`. */
export const dataClaimRef = { name: 'data', uid: 'uid-data' };

/** An error for tests to inject. */
export const serverError = new ApiError({
  code: 500,
  reason: 'InternalError',
  message: 'etcd is unavailable',
});
