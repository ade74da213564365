import type { Client, Expectations, KubernetesObject, Lister, Pod } from 'course/kit';

/** Matches the logged calls that change what a ReplicaSet expects. */
export const expectationChanges = /\.expect|Observed|\.forget/;

/** The number of most recent calls that a failure shows. */
const maxShownCalls = 6;

/**
 * Logs a summary of the calls that a controller makes in each sync, for failure messages. `client`,
 * `expectations` and `listPods` wrap the controller's dependencies to record each call. Printing
 * the arguments and results in full would bury the relevant details.
 */
export class SyncLog {
  private readonly calls: string[][] = [];
  private isInGroup = false;
  private readonly pendingEvents: string[] = [];

  /** Returns one entry for each call. The calls made during a sync are indented. */
  entries(): string[] {
    const earlier = this.calls.length - maxShownCalls;
    const last = this.calls.slice(-maxShownCalls).flatMap(summarizeSync);
    return earlier > 0 ? [`... ${earlier} earlier calls ...`, ...last] : last;
  }

  /** Like `entries`, for event deliveries. Points out those that made no call. */
  deliveries(): string[] {
    return this.calls.flatMap(([title = '', ...lines]) => {
      if (title.startsWith('expectations.')) return [title];
      const calls = lines.map((line) => `  your code called ${line.trim()}`);
      return [title, ...(calls.length > 0 ? calls : ['  your code made no call to expectations'])];
    });
  }

  /** Like `entries`, but with only the matching calls, and the syncs that made them. */
  entriesMatching(pattern: RegExp): string[] {
    const entries = this.calls.flatMap(([title = '', ...lines]) => {
      const matches = lines
        .filter((line) => pattern.test(line))
        .map((line) => line.replace(/^ {2}(?=expectations\.)/, '  your code called '));
      return matches.length > 0 ? summarizeSync([title, ...matches]) : [];
    });
    return entries.length > 0 ? entries : this.entries();
  }

  /**
   * Returns every call as a line, for a trace. The constructor is provided code, so its calls
   * aren't included.
   */
  lines(decisions: readonly string[] = []): string[] {
    return this.withDecisions(decisions).flat();
  }

  /**
   * Inserts `decisions`, lines that say how each Pod should be claimed, after the first sync's
   * `pods.list` call.
   */
  private withDecisions(decisions: readonly string[]): string[][] {
    const [first = [], ...later] = this.calls;
    const listed = first.findIndex((line) => line.startsWith('  pods.list('));
    if (listed < 0) return this.calls;
    return [first.toSpliced(listed + 1, 0, ...decisions.map((line) => `  ${line}`)), ...later];
  }

  /** Runs a sync or event delivery, and logs the calls that it makes, indented below it. */
  group<Result>(title: string, run: () => Result): Result {
    const lines = [title];
    this.calls.push(lines);
    this.isInGroup = true;
    try {
      return run();
    } catch (error) {
      lines.push(`  throws ${error}`);
      throw error;
    } finally {
      this.isInGroup = false;
    }
  }

  /** Drops the calls so far, and starts again with one that the test made. */
  restart(call: string): void {
    this.calls.splice(0, this.calls.length, [call]);
  }

  /** Logs something that happens during the current call, on a line below that call. */
  meanwhile(event: string): void {
    this.pendingEvents.push(`  meanwhile ${event}`);
  }

  client(client: Client): Client {
    return {
      ...client,
      get: (...args) => this.logCall(`client.get(${formatArgs(args)})`, () => client.get(...args)),
      create: (resource, object) =>
        this.logCall(`client.create("${resource}", ...)`, () => client.create(resource, object)),
      patch: (resource, namespace, name, ...rest) =>
        this.logCall(`client.patch(${formatArgs([resource, namespace, name])}, ...)`, () =>
          client.patch(resource, namespace, name, ...rest),
        ),
      updateStatus: (resource, object) =>
        this.logCall(`client.updateStatus("${resource}", ...)`, () =>
          client.updateStatus(resource, object),
        ),
      delete: (resource, namespace, name, options) =>
        this.logCall(`client.delete(${formatArgs([resource, namespace, name])})`, () =>
          client.delete(resource, namespace, name, options),
        ),
    };
  }

  expectations(expectations: Expectations): Expectations {
    const logged =
      <Args extends unknown[], Result>(name: string, call: (...args: Args) => Result) =>
      (...args: Args) =>
        this.logCall(`expectations.${name}(${formatArgs(args)})`, () =>
          call.apply(expectations, args),
        );
    return {
      expectCreations: logged('expectCreations', expectations.expectCreations),
      expectDeletions: logged('expectDeletions', expectations.expectDeletions),
      creationObserved: logged('creationObserved', expectations.creationObserved),
      deletionObserved: logged('deletionObserved', expectations.deletionObserved),
      satisfied: logged('satisfied', expectations.satisfied),
      forget: logged('forget', expectations.forget),
    };
  }

  listPods(pods: Lister<Pod>, namespace?: string) {
    return this.logCall(`pods.list(${formatArgs(namespace ? [namespace] : [])})`, () =>
      pods.list(namespace),
    );
  }

  private logCall<Result>(call: string, invoke: () => Result): Result {
    const lines = this.isInGroup ? this.calls.at(-1)! : [];
    if (!this.isInGroup) this.calls.push(lines);
    const indent = this.isInGroup ? '  ' : '';
    try {
      const result = invoke();
      lines.push(`${indent}${call}${formatResult(result)}`, ...this.pendingEvents.splice(0));
      return result;
    } catch (error) {
      lines.push(`${indent}${call} throws ${error}`);
      throw error;
    }
  }
}

/** Omits the provided code's requests for the ReplicaSet, and counts repeated lines. */
function summarizeSync(lines: readonly string[]): string[] {
  return lines
    .filter((line) => !line.includes('("replicasets"'))
    .join('\n')
    .replace(/^(.+)(?:\n\1$)+/gm, (run, line) => `${line} (${run.split('\n').length} times)`)
    .split('\n');
}

function formatArgs(args: readonly unknown[]): string {
  return args.map((each) => JSON.stringify(each)).join(', ');
}

/** Formats a call's result, showing objects by name. */
function formatResult(result: unknown): string {
  if (result === undefined) return '';
  if (typeof result !== 'object') return ` -> ${result}`;
  const names = [result].flat().map((each) => (each as KubernetesObject).metadata?.name);
  return ` -> ${names.join(', ') || 'none'}`;
}
