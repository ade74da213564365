import type { Pod } from 'course/kit';
import type { Outbox } from './outbox.ts';
import { findIgnored } from './pod-features.ts';
import { messages } from './wording.ts';

/**
 * Reports each Pod's scheduling outcome in the terminal, as an Event and in its condition.
 * Suppresses repeats.
 */
export class Reporter {
  readonly #outbox: Outbox;
  readonly #print: (text: string) => void;
  /** The last line printed for each Pod, by UID. */
  readonly #lastLines = new Map<string | undefined, string>();

  constructor(outbox: Outbox, print: (text: string) => void) {
    this.#outbox = outbox;
    this.#print = print;
  }

  /**
   * Prints a line about a Pod. Returns false, and prints nothing, if it repeats the previous one.
   */
  printOnce({ metadata }: Pod, line: string): boolean {
    if (this.#lastLines.get(metadata?.uid) === line) return false;
    this.#lastLines.set(metadata?.uid, line);
    this.#print(line);
    return true;
  }

  forget({ metadata }: Pod): void {
    this.#lastLines.delete(metadata?.uid);
  }

  async reportBound(pod: Pod, nodeName: string, explanation: string): Promise<void> {
    const { namespace, name = '' } = pod.metadata ?? {};
    this.printOnce(pod, messages.bound(name, nodeName, explanation, findIgnored(pod)));
    await this.#sendEvent(
      pod,
      'Scheduled',
      `Successfully assigned ${namespace}/${name} to ${nodeName}`,
    );
  }

  async reportUnbound(pod: Pod, reason: 'Unschedulable' | 'SchedulerError', message: string) {
    const format = reason === 'Unschedulable' ? messages.unscheduled : messages.failed;
    const name = pod.metadata?.name ?? '';
    if (!this.printOnce(pod, format(name, message))) return;
    const conditions = [{ type: 'PodScheduled', status: 'False', reason, message }];
    const body = { metadata: pod.metadata, status: { conditions } };
    const call = { verb: 'updateStatus', resource: 'pods', body };
    await this.#outbox.send({ what: 'condition', pod: name, call });
    await this.#sendEvent(pod, 'FailedScheduling', message);
  }

  #sendEvent({ metadata }: Pod, reason: string, message: string): Promise<void> {
    const body = { involvedObject: { kind: 'Pod', ...metadata }, reason, message };
    const call = { verb: 'create', resource: 'events', body };
    return this.#outbox.send({ what: 'event', pod: metadata?.name ?? '', call });
  }
}
