import type { ContainerFiles, MountedFile, SharedFolders } from '#kubernetes-logic';

/** A request from the daemon to a Pod's shim. All events about a request carry its `id`. */
export type ShimRequest =
  /** Creates a container's rootfs. */
  | ({ readonly type: 'create-rootfs' } & Rootfs)
  /** Updates a container's mounted files. */
  | ({ readonly type: 'refresh-files'; readonly container: string } & ContainerFiles)
  | ({ readonly type: 'run'; readonly id: number } & Command)
  /** A command with a `stopSignal` gets that instead of SIGTERM. */
  | { readonly type: 'signal'; readonly id: number; readonly signal: 'SIGTERM' | 'SIGKILL' }
  | {
      readonly type: 'resize';
      readonly id: number;
      readonly columns: number;
      readonly rows: number;
    }
  /**
   * Connects to a port at one of the Pod's addresses. The server sees `caller` as the source
   * address.
   */
  | {
      readonly type: 'dial';
      readonly id: number;
      readonly host: string;
      readonly port: number;
      readonly caller?: string;
    }
  /** Frees the ports of peers for the Pod's own programs, from now on. `address` is the Pod's. */
  | { readonly type: 'redirect-peers'; readonly id: number; readonly address: string }
  /** Requests a UDP socket that can send to 127.0.0.1. */
  | { readonly type: 'dial-datagrams'; readonly id: number; readonly caller?: string }
  /** Updates the peer addresses that the shim listens on, and the Pod's DNS files. */
  | ({ readonly type: 'update-network' } & PodNetworkConfig);

/** A file or symlink in an image. */
export type ImageFile = MountedFile | { readonly path: string; readonly link: string };

/** A loaded image that the daemon has unpacked. */
export interface UnpackedImage {
  /** The name of its root directory. */
  readonly root: string;
  /** The directories that the image declares as volumes. */
  readonly volumes: readonly string[];
  readonly fakedCapabilities: readonly FakedCapability[];
}

/** A capability whose system calls do nothing, but report success. */
export type FakedCapability = 'CHOWN' | 'SETGID' | 'SETUID';

/** Who a process runs as. */
export interface User {
  readonly uid: number;
  readonly gid: number;
  /** The user's name in the image, if it has one. */
  readonly name?: string;
}

/** Describes the file system of one container. */
export interface Rootfs extends ContainerFiles, SharedFolders {
  readonly container: string;
  /** The image's files, which the container can modify. */
  readonly image: { readonly files: readonly ImageFile[] } | UnpackedImage;
  /** The user that its spec or its image names. */
  readonly user: User;
  /** Set if all of the Pod's containers share one PID namespace. */
  readonly sharesProcesses?: boolean | undefined;
  /** The container whose PID namespace an ephemeral container joins. */
  readonly targetContainer?: string | undefined;
  /** If true, the container can write only to its volumes. */
  readonly isReadOnly?: boolean;
  /** The path in the container where it can write its termination message. */
  readonly terminationMessagePath: string;
}

/** A command to run in a container. */
export interface Command {
  readonly container: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The working directory. */
  readonly folder: string;
  readonly user: User;
  readonly terminal: boolean;
  /** If false, and without a terminal, its input is /dev/null. */
  readonly stdin: boolean;
  /** Set for the container's own command, but not for exec, probes and hooks. */
  readonly isMain?: boolean;
  /** The signal that asks it to stop, if that isn't SIGTERM. */
  readonly stopSignal?: NodeJS.Signals | number | undefined;
}

/** The peers that a Pod can reach, and how it resolves their names. */
export interface PodNetworkConfig {
  readonly peers: readonly PeerPort[];
  /** The contents of /etc/hosts. */
  readonly hosts: string;
  /** The contents of /etc/resolv.conf. Absent if there's no DNS server. */
  readonly resolvConf?: string;
}

/** An address and port outside the Pod that it can connect to, such as a Service or another Pod. */
export interface PeerPort {
  readonly address: string;
  readonly port: number;
  /** Absent for TCP. */
  readonly protocol?: 'udp';
  /** A NetworkPolicy denies all connections to it, so even the handshake goes unanswered. */
  readonly isDropped?: true;
}

/** An event from a Pod's shim to the daemon. Some events transfer a socket. */
export type ShimEvent =
  | { readonly type: 'ready' }
  /** Transfers one of the command's streams. */
  | { readonly type: 'stream'; readonly id: number; readonly name: StreamName }
  /** Sent after all of the command's streams. `pid` is the PID inside the Pod. */
  | { readonly type: 'running'; readonly id: number; readonly pid: number }
  /** Sent instead of `running` if bubblewrap couldn't set up the container. Its output says why. */
  | { readonly type: 'not-started'; readonly id: number }
  | {
      readonly type: 'ended';
      readonly id: number;
      readonly exitCode: number;
      /** The contents of the container's termination message file. */
      readonly message?: string;
    }
  /** The request failed. */
  | { readonly type: 'failed'; readonly id: number; readonly message: string }
  /** The shim has closed its listeners for peers, and the next ones will be on spare ports. */
  | { readonly type: 'redirected'; readonly id: number }
  /** Transfers the dialed socket. */
  | { readonly type: 'connected'; readonly id: number }
  /** Transfers a connection that a process in the Pod opened to a peer. */
  | ({ readonly type: 'peer-connection' } & PeerPort)
  /** Transfers the listening socket of a blocked peer. */
  | ({ readonly type: 'blocked-listener' } & PeerPort)
  /** Transfers the UDP socket that receives the Pod's datagrams for a peer. */
  | ({ readonly type: 'datagrams' } & PeerPort);

/** The standard streams of a command. */
export type StreamName = 'stdin' | 'stdout' | 'stderr';
