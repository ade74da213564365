import type { InsideAnswer, InsideRequest } from '../../goals/engine/goal-cluster.ts';
import type { CoreResponse, Interference } from '../../kubernetes/live/exchange.ts';
import type { Reachable } from '../../servers/services/service-listener.ts';
import type { NewRequest } from '../../supervisor/request-queue.ts';
import type { ClusterView } from './cluster-view.ts';

/** What a command of the course asks a running cluster; one line of JSON on its control socket. */
export type ControlRequest =
  | { readonly ask: 'view' }
  /** Views go on until the connection ends. */
  | { readonly ask: 'follow' }
  | { readonly ask: 'places' }
  | { readonly ask: 'interfere'; readonly deed: Interference }
  /** A GET of the apiserver, as the admin. */
  | { readonly ask: 'get'; readonly url: string; readonly accept: string }
  /** Anything that clients ask, as the admin. Not for watches. */
  | { readonly ask: 'request'; readonly request: NewRequest }
  | { readonly ask: 'inside'; readonly request: InsideRequest }
  /** The files of these exercises pass, and are to run as they are saved now. */
  | { readonly ask: 'use'; readonly exercises: readonly string[] }
  | { readonly ask: 'stop' };

/** What each gives. */
export interface ControlAnswers {
  view: ClusterView;
  follow: ClusterView;
  places: readonly Reachable[];
  interfere: null;
  get: unknown;
  request: CoreResponse;
  inside: InsideAnswer | null;
  use: null;
  stop: null;
}

/** Each line of an answer. */
export type ControlLine = { readonly value: unknown } | { readonly problem: string };
