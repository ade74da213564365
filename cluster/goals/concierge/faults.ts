import type { Call } from './proxy.ts';

/** What a trial does to the controller's requests about Keys and Secrets. Both have the turn. */
export interface Faults {
  /** Resolves to false to reject the request. */
  before?(call: Call): boolean | Promise<boolean>;
  /** Only called for a write that changed something. Resolves to false to lose its response. */
  after?(): boolean | Promise<boolean>;
}

/** Where a sweep injected its fault. It's stored, so that the next test can begin there. */
export interface Play {
  readonly step: 'create' | 'move' | 'delete';
  readonly point: string;
}
