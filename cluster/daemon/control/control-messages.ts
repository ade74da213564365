import type { ContainerRequest, ContainerResponse } from '../../goals/engine/goal-cluster.ts';
import type { CoreResponse, Interference } from '../../kubernetes/live/exchange.ts';
import type { HostEndpoint } from '../../servers/services/service-listener.ts';
import type { NewRequest } from '../../supervisor/request-queue.ts';
import type { StopOptions } from '../lock-holder.ts';
import type { ClusterView } from './cluster-view.ts';

/**
 * A request from a CLI command to the daemon, sent as one line of JSON on the control socket. `ask`
 * is the request type. The daemon may be from an older version, so field names must stay stable.
 */
export type ControlRequest =
  | { readonly ask: 'view' }
  /** Streams views until the connection closes. */
  | { readonly ask: 'follow' }
  /** Lists the addresses that are reachable from the host. */
  | { readonly ask: 'places' }
  /** Injects or reverts the failure in `deed`. */
  | { readonly ask: 'interfere'; readonly deed: Interference }
  /** Sends a GET to the apiserver, as the admin. */
  | { readonly ask: 'get'; readonly url: string; readonly accept: string }
  /** Sends any client request other than a watch, as the admin. */
  | { readonly ask: 'request'; readonly request: NewRequest }
  /** Accesses a running container. */
  | { readonly ask: 'inside'; readonly request: ContainerRequest }
  /** Switches to the currently saved files of these exercises, which have passed their tests. */
  | { readonly ask: 'use'; readonly exercises: readonly string[] }
  /** Lets the Pods in namespaces with this prefix start without the learner's consent. */
  | { readonly ask: 'trust'; readonly prefix: string }
  /** Shuts the cluster down, and responds once its containers have had their time to exit. */
  | ({ readonly ask: 'stop' } & StopOptions);

/** The response type for each request type. */
export interface ControlResponses {
  view: ClusterView;
  follow: ClusterView;
  places: readonly HostEndpoint[];
  interfere: null;
  get: unknown;
  request: CoreResponse;
  inside: ContainerResponse;
  use: null;
  trust: null;
  /** The containers that are killed. Older versions don't say. */
  stop: readonly string[] | null;
}

/** One line of a response. */
export type ControlLine = { readonly value: unknown } | { readonly problem: string };
