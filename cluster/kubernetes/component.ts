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
import type { Write, WriteSummary } from '#small-cluster';
import type { Discovery } from './manager/discovery.ts';
import type { Metrics } from './node/metrics/metrics-server.ts';
import type { ClusterParts, PartName } from './parts.ts';

/** A program of the cluster that runs. It has no thread: whoever runs the cluster gives it its turn again and again. */
export interface Component {
  readonly name: string;
  /** Hears what happened and does all that follows from it at this moment. */
  turn(): void;
  /** Answers what somebody outside of the cluster wants to know of it: a name, a route. Absent: nobody asks it. */
  answer?(question: unknown): unknown;
}

/** What a component may do, and as whom the apiserver knows it. */
export interface ComponentRole {
  /** The name of the ClusterRole. Two components with one account share it. */
  readonly name: string;
  readonly to: Subject;
  readonly rules: readonly PolicyRule[];
}

/** What is worth telling of a write; undefined for nothing. */
export type Teller = (write: Write) => WriteSummary | undefined;

/**
 * All that others have to know of a component. Each folder of `components/` exports one of these as `component`; the build
 * finds them there, so a new component is a new folder and nothing else.
 */
export interface ComponentFacts<Part extends PartName = PartName> {
  /** As whom people are told of it: `deployment controller`. */
  readonly name: string;
  /** The exercises of which it is made, first the one that decides what it does. None: it is supplied, and has nothing to tell. */
  readonly parts: readonly Part[];
  /** Which of them made a write, where that is not the first. */
  readonly partOf?: (write: Write) => PartName;
  readonly role: ComponentRole;
  /** How its writes are told, by what is written. */
  readonly tells: Readonly<Partial<Record<ResourceName, Teller>>>;
}

/** What a controller is given. */
export interface ControllerSurroundings<Part extends PartName = PartName> {
  readonly parts: Pick<ClusterParts, Part>;
  /** The apiserver, as this controller may use it. */
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
  /** What nodes and Pods use, as `kubectl top` shows it. */
  readonly metrics: Metrics;
  /** The resources that people have defined. */
  readonly discovery: Pick<Discovery, 'list' | 'onResource'>;
  /** From this queue the controller is fed. */
  readonly queue: WorkQueue;
  /** The cache of a resource, shared with all other controllers. The controller works as soon as those that it took are filled. */
  informer<R extends ResourceName>(resource: R): Informer<ResourceTypes[R]>;
  /** Its informers hear the news now. For answers that must know of a write since the last turn. */
  catchUp(): void;
  expectations(): Expectations;
}

/** A controller that runs. */
export interface RunningController {
  /** Absent: it does nothing by itself, and only answers. */
  readonly controller?: Controller;
  /** Work that follows from time alone. */
  readonly patrol?: { readonly everyMs: number; go(): void };
  /** Answers a question of the world outside, such as a DNS query. Both are plain data. */
  answer?(question: unknown): unknown;
}

/** A component that the controller manager runs. */
export interface ControllerFacts<Part extends PartName = PartName> extends ComponentFacts<Part> {
  /** Its place among the others: what it orders is carried out in the same round by those with a higher number. */
  readonly rank: number;
  /** What kube-controller-manager calls its queue in `/metrics`; absent: the queue is not measured. */
  readonly queueName?: string;
  /** Makes it an operator: a program of its own, which runs only while people have defined this resource. */
  readonly operates?: ApiResource;
  start(given: ControllerSurroundings<Part>): RunningController;
}

/** Describes a controller. Its `start` gets the parts that it names, and no others. */
export function defineController<const Part extends PartName>(
  facts: ControllerFacts<Part>,
): ControllerFacts {
  return facts;
}
