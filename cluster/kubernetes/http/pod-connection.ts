/** Which container of which Pod, on which node. */
export interface ContainerPlace {
  readonly node: string;
  readonly namespace: string;
  readonly pod: string;
  readonly uid: string;
  readonly container: string;
}

/** A client wants to read a container's log. */
export interface LogConnection {
  readonly to: 'log';
  readonly at: ContainerPlace;
  readonly follow: boolean;
  /** The run before the present one. */
  readonly previous: boolean;
  readonly timestamps: boolean;
  readonly tailLines?: number;
  /** Nothing before this time, in milliseconds since 1970. */
  readonly since?: number;
  readonly limitBytes?: number;
}

/** A client wants to run a command in a container, or to join the one that runs there. */
export interface TerminalConnection {
  readonly to: 'exec' | 'attach';
  readonly at: ContainerPlace;
  /** Empty for `attach`. */
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly tty: boolean;
}

/** A client wants to reach ports of a Pod. */
export interface PortConnection {
  readonly to: 'ports';
  readonly at: Omit<ContainerPlace, 'container'>;
}

/** A client wants a page of a Pod, through the apiserver. */
export interface PageConnection {
  readonly to: 'page';
  readonly address: string;
  readonly port: number;
  /** Whether the Pod speaks HTTPS. */
  readonly secure: boolean;
  /** With its query. */
  readonly path: string;
  /** Behind this path of the apiserver are the pages of the Pod. */
  readonly prefix: string;
}

/** What a client may do with a container once the guards have let it in. */
export type PodConnection = LogConnection | TerminalConnection | PortConnection | PageConnection;
