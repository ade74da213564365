import { ApiError, keyOf, type Pod } from 'course/kit';
import * as v from 'valibot';
import type { CallReply, Change } from '../kubernetes/joined/turn.ts';
import { schedulerName } from './fence.ts';
import { parseCall, refusal } from './fence-calls.ts';
import type { FencedClient } from './fenced-client.ts';
import type { Mirror } from './mirror.ts';
import { Outbox } from './outbox.ts';
import { findUnsupported, simplifyPod } from './pod-demands.ts';
import { Reporter } from './reporter.ts';
import { says } from './wording.ts';

/** A Decision. It comes from the box, so it can be anything. */
const decision = v.object({
  pod: v.string(),
  message: v.pipe(
    v.string(),
    v.transform((text) => text.slice(0, 1024).replace(/\s+/g, ' ')),
  ),
  reason: v.optional(v.picklist(['Unschedulable', 'SchedulerError'])),
});

/** What a dispatcher works with. */
export interface DispatcherSettings {
  readonly namespace: string;
  readonly client: FencedClient;
  readonly mirror: Mirror;
  readonly print: (text: string) => void;
}

/** Stands between the cluster and the box: chooses what the scheduler hears, answers its calls, and tells its decisions. */
export class Dispatcher {
  readonly #given: DispatcherSettings;
  readonly #outbox: Outbox;
  readonly #reporter: Reporter;
  /** The bindings that the apiserver has accepted in this turn. Only those are told as done. */
  readonly #bound: { readonly pod: Pod; readonly nodeName: string }[] = [];

  constructor(given: DispatcherSettings) {
    this.#given = given;
    this.#outbox = new Outbox(given.client, given.print);
    this.#reporter = new Reporter(this.#outbox, given.print);
  }

  /** The news for the next turn: all nodes, the Pods on them, and the Pods that the scheduler can place. */
  async collectChanges(): Promise<Change[]> {
    const changes: Change[] = [];
    for (const change of this.#given.mirror.takeChanges()) {
      if (change.resource === 'nodes') changes.push(change);
      else if (
        change.isDeleted ||
        change.object.spec?.nodeName ||
        (await this.#takes(change.object))
      )
        changes.push({ ...change, object: simplifyPod(change.object) });
      if (change.resource === 'pods' && change.isDeleted) this.#reporter.forget(change.object);
    }
    return changes;
  }

  /** Gives a CallReply as JSON. Never rejects. */
  async serve(text: unknown): Promise<string> {
    const reply: CallReply = await this.#bind(text).then(
      () => ({}),
      (error: Error) => ({ error: toApiError(error).status }),
    );
    if (reply.error?.code === 403) this.#given.print(reply.error.message ?? '');
    return JSON.stringify(reply);
  }

  /** Tells what a turn has done, also one that failed. Gives whether it has bound a Pod. */
  async report(said: unknown): Promise<boolean> {
    const { success, output } = v.safeParse(decision, said);
    const bound = this.#bound.splice(0);
    for (const { pod, nodeName } of bound) {
      const isExplained = success && !output.reason && output.pod === keyOf(pod);
      await this.#reporter.tellBound(pod, nodeName, isExplained ? output.message : says.noReason);
    }
    const waiting = success && this.#given.mirror.findPod(output.pod);
    if (waiting && output.reason && !waiting.spec?.nodeName && (await this.#takes(waiting)))
      await this.#reporter.tellUnbound(waiting, output.reason, output.message);
    await this.#outbox.retry();
    return bound.length > 0;
  }

  /** The host reads the cluster and writes the reports, so the box has a need for only one of the fence's calls. */
  async #bind(text: unknown): Promise<void> {
    const { client, mirror } = this.#given;
    const call = parseCall(JSON.parse(String(text)));
    if (call.verb !== 'bind') throw refusal(says.onlyBinds);
    const pod = mirror.findPod(`${call.namespace}/${call.name}`);
    if (!pod) throw new ApiError({ code: 404, reason: 'NotFound', message: says.gone(call.name) });
    const unsupported = findUnsupported(pod);
    if (unsupported.length > 0) throw refusal(says.unsupported(unsupported));
    await client.call(call);
    mirror.noteBinding(pod, call.body);
    this.#bound.push({ pod, nodeName: call.body });
  }

  /** Whether a Pod without a node is one for the scheduler. If it names the scheduler in vain, people are told why. */
  async #takes(pod: Pod): Promise<boolean> {
    const { metadata: { namespace, name = '' } = {}, spec } = pod;
    if (spec?.schedulerName !== schedulerName) return false;
    const unsupported = findUnsupported(pod);
    if (namespace !== this.#given.namespace)
      this.#reporter.tell(pod, says.elsewhere(keyOf(pod), this.#given.namespace));
    else if (spec.schedulingGates?.length) this.#reporter.tell(pod, says.gated(name));
    else if (unsupported.length > 0)
      await this.#reporter.tellUnbound(pod, 'Unschedulable', says.unsupported(unsupported));
    else return true;
    return false;
  }
}

/** The scheduler's `bind` throws ApiError and nothing else. */
function toApiError(error: Error): ApiError {
  if (error instanceof ApiError) return error;
  return new ApiError({ code: 504, reason: 'Timeout', message: error.message });
}
