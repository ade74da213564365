import type { Checkpoint, ContainerLog, LogLine, Place } from '#exercise/addons/log-collector';

/** What lies in a file from a place on. One character is one byte. */
export interface FileText extends Place {
  readonly text: string;
}

/** The logs of the nodes that have something new, as the world outside shows them to the collector. */
export interface LogQuestion {
  readonly logs: readonly (ContainerLog & {
    /** Absent: it was never read. */
    readonly checkpoint?: Checkpoint;
  })[];
  /** What the collector has asked for in its last answer. */
  readonly texts: readonly FileText[];
}

/** Whose log it is. */
export interface LogOwner {
  readonly namespace: string;
  readonly pod: string;
  readonly uid: string;
  readonly container: string;
  /** Of the Pod; absent if it is gone. */
  readonly labels?: Readonly<Record<string, string>>;
}

/** What the collector wants to be done. */
export type LogDeed = { readonly path: string; readonly owner: LogOwner } & (
  | { readonly do: 'send'; readonly lines: readonly LogLine[] }
  | { readonly do: 'save'; readonly checkpoint: Checkpoint }
);

/** What came of it. */
export interface LogAnswer {
  /** To be done in this order. If one of them fails, the others must not be done. */
  readonly deeds: readonly LogDeed[];
  /** Places that it wants to read. Ask again with their texts. */
  readonly wants: readonly Place[];
  /** How many files were gone before they were read. */
  readonly gaps: number;
}
