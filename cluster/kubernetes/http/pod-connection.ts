/** Identifies a container, its Pod and its node. */
export interface ContainerLocation {
  readonly node: string;
  readonly namespace: string;
  readonly pod: string;
  readonly uid: string;
  readonly container: string;
}

/** A request to read a container's log. */
export interface LogConnection {
  readonly to: 'log';
  readonly at: ContainerLocation;
  readonly follow: boolean;
  /** Whether to read the log of the container's previous run. */
  readonly previous: boolean;
  readonly timestamps: boolean;
  readonly tailLines?: number;
  /** Skips lines before this time, in milliseconds since the epoch. */
  readonly since?: number;
  readonly limitBytes?: number;
}

/** A request to run a command in a container, or to attach to its main process. */
export interface TerminalConnection {
  readonly to: 'exec' | 'attach';
  readonly at: ContainerLocation;
  /** Empty for `attach`. */
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly tty: boolean;
}

/** A request to forward ports to a Pod. */
export interface PortForwardConnection {
  readonly to: 'ports';
  readonly at: Omit<ContainerLocation, 'container'>;
}

/** An HTTP request to proxy to a Pod through the apiserver. */
export interface ProxyConnection {
  readonly to: 'page';
  readonly address: string;
  readonly port: number;
  /** Whether the Pod uses HTTPS. */
  readonly secure: boolean;
  /** Includes the query string. */
  readonly path: string;
  /** The apiserver path that the Pod's pages are served under. */
  readonly prefix: string;
}

/** An authorized connection from a client to a Pod or container. */
export type PodConnection =
  LogConnection | TerminalConnection | PortForwardConnection | ProxyConnection;
