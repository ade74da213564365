import type { Checkpoint, ContainerLog, LogLine, Place } from '#exercise/addons/log-collector';

/** A file's contents from a given position on, with one character per byte. */
export interface FileChunk extends Place {
  readonly text: string;
}

/** A request to run the collector on the logs that have new data. */
export interface CollectLogsRequest {
  readonly logs: readonly (ContainerLog & {
    /** Undefined if the log has never been read. */
    readonly checkpoint?: Checkpoint;
  })[];
  /** The chunks that the collector asked for in its previous response. */
  readonly texts: readonly FileChunk[];
}

/** The container that a log belongs to. */
export interface LogOwner {
  readonly namespace: string;
  readonly pod: string;
  readonly uid: string;
  readonly container: string;
  /** The Pod's labels, if it still exists. */
  readonly labels?: Readonly<Record<string, string>>;
}

/** A side effect that the caller performs for the collector. */
export type CollectorAction = { readonly path: string; readonly owner: LogOwner } & (
  | { readonly do: 'send'; readonly lines: readonly LogLine[] }
  | { readonly do: 'save'; readonly checkpoint: Checkpoint }
);

/** The result of one collector run. */
export interface CollectLogsResponse {
  /** The actions to perform, in order. Stop at the first one that fails. */
  readonly deeds: readonly CollectorAction[];
  /** The file positions that the collector needs to read. Call it again with those chunks. */
  readonly wants: readonly Place[];
  /** The number of files that disappeared before they were read. */
  readonly gaps: number;
}
