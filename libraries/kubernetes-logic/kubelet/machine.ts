// The protocol between a kubelet and its machine, which runs the node's containers.
import type {
  Container,
  HostAlias,
  ImageManifest,
  PodDNSConfig,
  Probe,
  ProbeType,
  ResourceRequirements,
} from 'course/kit';

/** A container lifecycle hook, which runs after the container starts or before it's stopped. */
export type HookType = 'postStart' | 'preStop';

/** Identifies the Pod that a sandbox belongs to. */
export interface PodIdentity {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

/** What a kubelet knows about a real image that the learner has loaded. */
export interface LoadedImageInfo extends ImageManifest {
  /** Identifies it to the machine. */
  readonly id: string;
  /** Its `USER`, such as `app`, `1000:1000` or ''. */
  readonly user: string;
}

/** The C library reads only this many name servers from /etc/resolv.conf. */
export const maxNameservers = 3;

/** One of a Pod's `emptyDir` volumes. */
interface EmptyDirConfig {
  readonly name: string;
  readonly isInMemory: boolean;
  /** A quantity, such as `100Mi`. */
  readonly sizeLimit?: string;
}

/** A Pod sandbox's settings, other than its IP address. */
export interface PodSandboxConfig {
  /** The hostname that its processes see. Defaults to the Pod's name. */
  readonly hostname?: string;
  /** The name of a group of Pods, which becomes part of the fully qualified hostname. */
  readonly subdomain?: string;
  /** Extra entries for /etc/hosts. */
  readonly hostAliases?: readonly HostAlias[];
  /** How its processes resolve names. Defaults to the usual cluster DNS. */
  readonly dnsPolicy?: string;
  readonly dnsConfig?: PodDNSConfig;
  /** Whether its containers mount anything from the machine's disk. */
  readonly disk?: true;
  readonly emptyDirs?: readonly EmptyDirConfig[];
  /** Whether its containers share one PID namespace. */
  readonly sharesProcesses?: true;
  /** The most memory that its containers may use together, in bytes. */
  readonly memoryLimit?: number;
}

/** A file mounted into a container, from a ConfigMap, a Secret or the Pod's own fields. */
export interface MountedFile {
  /** The absolute path inside the container. */
  readonly path: string;
  readonly text: string;
  /** Set if `text` is encoded binary data. */
  readonly encoding?: 'base64';
  /** The file's permissions. Defaults to 0o644. */
  readonly mode?: number;
  /**
   * Set if it's mounted without the rest of its volume (`subPath`), so it doesn't receive updates.
   */
  readonly isSubPath?: true;
}

/** The files to mount into a container. */
export interface ContainerFiles {
  readonly files: readonly MountedFile[];
  /** Read-only directories that contain only such files. */
  readonly folders?: readonly string[];
}

/** The prefix of a machine's error message when a volume is invalid and a container has to wait. */
export const mountFailurePrefix = 'MountVolume.SetUp failed';

/** A machine's reply when a container has to wait for the learner's consent. */
export const consentMessage =
  "waiting for your consent: this computer can't isolate Pods, so what this manifest runs could read, change or delete your files. To agree, run `npx course cluster up --allow-unisolated`";

/**
 * A requirement that a path on the machine's disk has a certain `hostPath` type, such as
 * `Directory`.
 */
export interface HostPathRequirement {
  readonly volume: string;
  readonly path: string;
  readonly type: string;
}

/** The volumes whose contents are written by containers. */
export interface SharedFolders {
  /**
   * Maps each mount path to the name of a volume that the Pod's containers share, or to a path on
   * the disk that starts with `/`.
   */
  readonly shared: Readonly<Record<string, string>>;
  /** The mount paths that are read-only in this container. */
  readonly readOnly?: readonly string[];
  /** The `hostPath` checks that must pass before the container starts. */
  readonly hostPathChecks?: readonly HostPathRequirement[];
}

/**
 * A command from a kubelet to its machine. It runs asynchronously, and the result comes back as a
 * MachineEvent.
 */
export type MachineCommand =
  | ({
      readonly type: 'run-sandbox';
      readonly sandbox: string;
      readonly pod: PodIdentity;
      /** The sandbox's unique IP address, or '' if it uses the node's (`hostNetwork`). */
      readonly ip: string;
    } & PodSandboxConfig)
  | ({
      readonly type: 'start-container';
      readonly id: string;
      readonly sandbox: string;
      readonly pod: PodIdentity;
      /** As in the Pod's spec, with `env` resolved to literal values. */
      readonly container: Container;
      /** The `id` of its image, if that is a loaded one. */
      readonly loadedImage?: string;
      /** 0 for the first run. */
      readonly restartCount: number;
    } & ContainerFiles &
      SharedFolders)
  /** Sent when the ConfigMap or Secret behind a running container's files changes. */
  | ({ readonly type: 'refresh-files'; readonly id: string } & ContainerFiles)
  /** Resizes a running container, which results in `resized`. */
  | {
      readonly type: 'resize-container';
      readonly id: string;
      readonly resources: ResourceRequirements;
    }
  | { readonly type: 'stop-container'; readonly id: string; readonly gracePeriodSeconds: number }
  | { readonly type: 'stop-sandbox'; readonly sandbox: string }
  /** Stops whatever still runs in the Pod, and removes its files and logs. */
  | { readonly type: 'remove-pod'; readonly uid: string }
  | {
      readonly type: 'probe';
      /** Identifies this run of the probe, and is echoed in its result. */
      readonly probeId: string;
      readonly container: string;
      /** Hooks run like probes, and succeed once they complete. */
      readonly probeType: ProbeType | HookType;
      readonly probe: Probe;
      /** The container's ports, so that a probe can refer to one by name. */
      readonly ports: Container['ports'];
    };

/** Why and when a machine stopped a Pod for good. */
export interface Eviction {
  readonly message: string;
  readonly at: number;
  /** True if the node ran low on a resource, and false if the Pod exceeded a limit. */
  readonly isNodePressure: boolean;
}

/**
 * An event from a machine to its kubelet. Times are in milliseconds since
 * 1970. Starting a container results in `started` and then `ended`, only `ended` (including when
 * it's stopped before it can start), or `no-image`.
 */
export type MachineEvent =
  /** `notice` explains a decision that the machine made for the container. */
  | { readonly type: 'started'; readonly id: string; readonly at: number; readonly notice?: string }
  | {
      readonly type: 'ended';
      readonly id: string;
      readonly at: number;
      readonly exitCode: number;
      /** `Completed`, `Error`, `OOMKilled` or `StartError`. */
      readonly reason: string;
      readonly message?: string;
    }
  | {
      readonly type: 'resized';
      readonly id: string;
      readonly resources: ResourceRequirements;
      /** Set if the container kept its old resources. */
      readonly error?: string;
    }
  /**
   * The image doesn't exist on this machine, and the message lists the ones that do. Or the container
   * may not use it, and the message is `rootImageMessage`.
   */
  | {
      readonly type: 'no-image';
      readonly id: string;
      readonly at: number;
      readonly message: string;
    }
  /** Comes before the `ended` events of the Pod's containers. */
  | { readonly type: 'evicted'; readonly uid: string; readonly eviction: Eviction }
  | {
      readonly type: 'probe-result';
      readonly probeId: string;
      readonly result: 'success' | 'failure';
      /** A failed probe's output, such as `connection refused`, or a warning about a success. */
      readonly message: string;
    };
