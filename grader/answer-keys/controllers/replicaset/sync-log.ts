import type { Client, Expectations, KubernetesObject, Lister, Pod } from 'course/kit';

/** How many calls a failure tells, counted from the last. */
const most = 6;

/** What a controller called in each sync, in short: the objects that it is given and gives would hide what matters. */
export class SyncLog {
  private readonly calls: string[][] = [];
  private isSyncing = false;

  /** One text for each sync, and for each call between them. */
  texts(decided: readonly string[] = []): string[] {
    const earlier = this.calls.length - most;
    const last = this.withDecided(decided)
      .slice(-most)
      .map((lines) => lines.join('\n'));
    return earlier > 0 ? [`... ${earlier} earlier calls ...`, ...last] : last;
  }

  /** Each call, for a trace. The constructor is given, so its calls are not among them. */
  lines(decided: readonly string[] = []): string[] {
    return this.withDecided(decided).flat();
  }

  private withDecided(decided: readonly string[]): string[][] {
    const [first = [], ...later] = this.calls;
    const listed = first.findIndex((line) => line.startsWith('  pods.list('));
    if (listed < 0) return this.calls;
    return [first.toSpliced(listed + 1, 0, ...decided.map((line) => `  ${line}`)), ...later];
  }

  /** Does the work of a sync. What is called meanwhile is told below it. */
  sync<Result>(key: string, work: () => Result): Result {
    const lines = [`sync("${key}")`];
    this.calls.push(lines);
    this.isSyncing = true;
    try {
      return work();
    } catch (error) {
      lines.push(`  throws ${error}`);
      throw error;
    } finally {
      this.isSyncing = false;
    }
  }

  client(client: Client): Client {
    return {
      ...client,
      get: (...args) => this.tell(`client.get(${quote(args)})`, () => client.get(...args)),
      create: (resource, object) =>
        this.tell(`client.create("${resource}", ...)`, () => client.create(resource, object)),
      patch: (resource, namespace, name, ...rest) =>
        this.tell(`client.patch(${quote([resource, namespace, name])}, ...)`, () =>
          client.patch(resource, namespace, name, ...rest),
        ),
      updateStatus: (resource, object) =>
        this.tell(`client.updateStatus("${resource}", ...)`, () =>
          client.updateStatus(resource, object),
        ),
      delete: (resource, namespace, name, options) =>
        this.tell(`client.delete(${quote([resource, namespace, name])})`, () =>
          client.delete(resource, namespace, name, options),
        ),
    };
  }

  expectations(expectations: Expectations): Expectations {
    const told =
      <Args extends unknown[], Result>(name: string, call: (...args: Args) => Result) =>
      (...args: Args) =>
        this.tell(`expectations.${name}(${quote(args)})`, () => call.apply(expectations, args));
    return {
      expectCreations: told('expectCreations', expectations.expectCreations),
      expectDeletions: told('expectDeletions', expectations.expectDeletions),
      creationObserved: told('creationObserved', expectations.creationObserved),
      deletionObserved: told('deletionObserved', expectations.deletionObserved),
      satisfied: told('satisfied', expectations.satisfied),
      forget: told('forget', expectations.forget),
    };
  }

  listPods(pods: Lister<Pod>, namespace?: string) {
    return this.tell(`pods.list(${quote(namespace ? [namespace] : [])})`, () =>
      pods.list(namespace),
    );
  }

  private tell<Result>(call: string, make: () => Result): Result {
    const lines = this.isSyncing ? this.calls.at(-1)! : [];
    if (!this.isSyncing) this.calls.push(lines);
    const indent = this.isSyncing ? '  ' : '';
    try {
      const result = make();
      lines.push(`${indent}${call}${inShort(result)}`);
      return result;
    } catch (error) {
      lines.push(`${indent}${call} throws ${error}`);
      throw error;
    }
  }
}

function quote(args: readonly unknown[]): string {
  return args.map((each) => JSON.stringify(each)).join(', ');
}

/** Objects by their names. */
function inShort(result: unknown): string {
  if (result === undefined) return '';
  if (typeof result !== 'object') return ` -> ${result}`;
  const names = [result].flat().map((each) => (each as KubernetesObject).metadata?.name);
  return ` -> ${names.join(', ') || 'none'}`;
}
