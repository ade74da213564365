// The interfaces for defining cluster components. A component is built from parts, each of which is
// one exercise's module: the learner's file or the reference solution. In a round, every component
// gets one turn.
import type {
  ApiResource,
  Client,
  Clock,
  Controller,
  EventRecorder,
  Expectations,
  Informer,
  PolicyRule,
  ResourceName,
  ResourceTypes,
  Subject,
  WorkQueue,
} from 'course/kit';
import type { Write, WriteSummary } from '#kubernetes-logic';
import type { Discovery } from './manager/discovery.ts';
import type { Metrics } from './node/metrics/metrics-server.ts';
import type { ClusterParts, PartName } from './parts.ts';

/**
 * A running cluster component. It has no thread of its own: whoever runs the cluster calls `turn`
 * repeatedly.
 */
export interface Component {
  readonly name: string;
  /** Processes pending events and does all the work that's currently due. */
  turn(): void;
  /**
   * Handles a query from outside the cluster, such as a DNS or route lookup. Absent if the
   * component serves none.
   */
  handleQuery?(query: unknown): unknown;
}

/** A component's RBAC permissions, and the subject that they're bound to. */
export interface ComponentRole {
  /** The name of the ClusterRole. Components that share an account share the role. */
  readonly name: string;
  readonly to: Subject;
  readonly rules: readonly PolicyRule[];
}

/** Summarizes a write for the learner, or returns undefined if it isn't worth mentioning. */
export type WriteSummarizer = (write: Write) => WriteSummary | undefined;

/**
 * The static description of a component. Each directory in `components/` exports one as
 * `component`. The build discovers them, so adding a component only takes a new directory.
 */
export interface ComponentDefinition<Part extends PartName = PartName> {
  /** The display name, such as `deployment controller`. */
  readonly name: string;
  /**
   * The exercises that implement it, starting with the one that holds its main logic. Empty for a
   * built-in component, whose writes aren't described to the learner.
   */
  readonly parts: readonly Part[];
  /** Returns the part that made a write. Defaults to the first part. */
  readonly partOf?: (write: Write) => PartName;
  readonly role: ComponentRole;
  /** The summarizers for its writes, by resource. */
  readonly summarizers?: Readonly<Partial<Record<ResourceName, WriteSummarizer>>>;
}

/** The dependencies passed to a controller's `start`. */
export interface ControllerContext<Part extends PartName = PartName> {
  readonly parts: Pick<ClusterParts, Part>;
  /** An apiserver client with this controller's permissions. */
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  /** The resource usage of nodes and Pods, as in `kubectl top`. */
  readonly metrics: Metrics;
  /** The custom resources that users have defined. */
  readonly discovery: Pick<Discovery, 'list' | 'onResource'>;
  /** The controller's work queue. */
  readonly queue: WorkQueue;
  /**
   * Returns the informer for a resource, shared with all other controllers. The controller starts
   * working once all its informers have synced.
   */
  informer<R extends ResourceName>(resource: R): Informer<ResourceTypes[R]>;
  /**
   * Delivers pending events to its informers now, for queries that must see writes made since the
   * last turn.
   */
  catchUp(): void;
  expectations(): Expectations;
}

/** The result of starting a controller. */
export interface RunningController {
  /** Absent if the component only handles queries. */
  readonly controller?: Controller;
  /** Work that runs on a timer. */
  readonly periodic?: { readonly everyMs: number; run(): void };
  /** Handles an external query, such as a DNS lookup. The query and the result are plain data. */
  handleQuery?(query: unknown): unknown;
}

/** The description of a component that the controller manager runs. */
export interface ControllerDefinition<Part extends PartName = PartName>
  extends ComponentDefinition<Part> {
  /**
   * Its position in a round. Controllers with a higher rank run later, so they can act on this
   * one's writes in the same round.
   */
  readonly rank: number;
  /**
   * The name of its queue in kube-controller-manager's `/metrics`. If absent, the queue isn't
   * measured.
   */
  readonly queueName?: string;
  /**
   * Makes it an operator: a separate process that only runs while this custom resource is defined.
   */
  readonly operates?: ApiResource;
  start(context: ControllerContext<Part>): RunningController;
}

/** Defines a controller. Its `start` function can only access the parts listed in `parts`. */
export function defineController<const Part extends PartName>(
  definition: ControllerDefinition<Part>,
): ControllerDefinition {
  return definition;
}
