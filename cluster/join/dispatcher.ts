import { ApiError, keyOf, type Pod } from 'course/kit';
import * as v from 'valibot';
import type { CallReply, Change } from '../kubernetes/joined/turn.ts';
import { blockedError, parseCall } from './allowed-calls.ts';
import type { FilteredClient } from './filtered-client.ts';
import type { Mirror } from './mirror.ts';
import { Outbox } from './outbox.ts';
import { findUnsupported, simplifyPod } from './pod-features.ts';
import { Reporter } from './reporter.ts';
import { schedulerName } from './request-filter.ts';
import { messages } from './wording.ts';

/** Validates a Decision from the sandbox, which is untrusted. */
const decisionSchema = v.object({
  pod: v.string(),
  message: v.pipe(
    v.string(),
    v.transform((text) => text.slice(0, 1024).replace(/\s+/g, ' ')),
  ),
  reason: v.optional(v.picklist(['Unschedulable', 'SchedulerError'])),
});

export interface DispatcherOptions {
  readonly namespace: string;
  readonly client: FilteredClient;
  readonly mirror: Mirror;
  readonly print: (text: string) => void;
}

/**
 * Mediates between the real cluster and the learner's sandboxed scheduler. In each turn,
 * `collectChanges` takes updates from the mirror (the local copy of nodes and Pods), `serve`
 * handles the scheduler's call to bind a Pod, and `report` publishes its decision.
 */
export class Dispatcher {
  readonly #options: DispatcherOptions;
  readonly #outbox: Outbox;
  readonly #reporter: Reporter;
  /**
   * The bindings that the apiserver accepted during this turn. Only these are reported as
   * scheduled.
   */
  readonly #bound: { readonly pod: Pod; readonly nodeName: string }[] = [];

  constructor(options: DispatcherOptions) {
    this.#options = options;
    this.#outbox = new Outbox(options.client, options.print);
    this.#reporter = new Reporter(this.#outbox, options.print);
  }

  /**
   * Collects the changes for the next turn: all nodes, the Pods bound to them, and the pending Pods
   * that this scheduler can handle.
   */
  async collectChanges(): Promise<Change[]> {
    const changes: Change[] = [];
    for (const change of this.#options.mirror.takeChanges()) {
      if (change.resource === 'nodes') changes.push(change);
      else if (
        change.isDeleted ||
        change.object.spec?.nodeName ||
        (await this.#shouldSchedule(change.object))
      )
        changes.push({ ...change, object: simplifyPod(change.object) });
      if (change.resource === 'pods' && change.isDeleted) this.#reporter.forget(change.object);
    }
    return changes;
  }

  /** Handles a call from the sandbox and returns a CallReply as JSON. Never rejects. */
  async serve(text: unknown): Promise<string> {
    const reply: CallReply = await this.#bind(text).then(
      () => ({}),
      (error: Error) => ({ error: toApiError(error).status }),
    );
    if (reply.error?.code === 403) this.#options.print(reply.error.message ?? '');
    return JSON.stringify(reply);
  }

  /** Reports the outcome of a turn, including a failed one. Returns whether a Pod was bound. */
  async report(decision: unknown): Promise<boolean> {
    const { success, output } = v.safeParse(decisionSchema, decision);
    const bound = this.#bound.splice(0);
    for (const { pod, nodeName } of bound) {
      const isExplained = success && !output.reason && output.pod === keyOf(pod);
      await this.#reporter.reportBound(
        pod,
        nodeName,
        isExplained ? output.message : messages.noReason,
      );
    }
    const pendingPod = success && this.#options.mirror.findPod(output.pod);
    if (
      pendingPod &&
      output.reason &&
      !pendingPod.spec?.nodeName &&
      (await this.#shouldSchedule(pendingPod))
    )
      await this.#reporter.reportUnbound(pendingPod, output.reason, output.message);
    await this.#outbox.retry();
    return bound.length > 0;
  }

  /**
   * Only `bind` is accepted from the sandbox. The host does the reads and writes the reports
   * itself.
   */
  async #bind(text: unknown): Promise<void> {
    const { client, mirror } = this.#options;
    const call = parseCall(JSON.parse(String(text)));
    if (call.verb !== 'bind') throw blockedError(messages.onlyBinds);
    const pod = mirror.findPod(`${call.namespace}/${call.name}`);
    if (!pod)
      throw new ApiError({ code: 404, reason: 'NotFound', message: messages.gone(call.name) });
    const unsupported = findUnsupported(pod);
    if (unsupported.length > 0) throw blockedError(messages.unsupported(unsupported));
    await client.call(call);
    mirror.assumeBinding(pod, call.body);
    this.#bound.push({ pod, nodeName: call.body });
  }

  /**
   * Returns whether this scheduler should handle an unbound Pod. If the Pod asks for it but can't
   * be handled, reports why.
   */
  async #shouldSchedule(pod: Pod): Promise<boolean> {
    const { metadata: { namespace, name = '' } = {}, spec } = pod;
    if (spec?.schedulerName !== schedulerName) return false;
    const unsupported = findUnsupported(pod);
    if (namespace !== this.#options.namespace)
      this.#reporter.printOnce(pod, messages.wrongNamespace(keyOf(pod), this.#options.namespace));
    else if (spec.schedulingGates?.length) this.#reporter.printOnce(pod, messages.gated(name));
    else if (unsupported.length > 0)
      await this.#reporter.reportUnbound(pod, 'Unschedulable', messages.unsupported(unsupported));
    else return true;
    return false;
  }
}

/** Wraps other errors, because the scheduler expects `bind` to throw only ApiError. */
function toApiError(error: Error): ApiError {
  if (error instanceof ApiError) return error;
  return new ApiError({ code: 504, reason: 'Timeout', message: error.message });
}
