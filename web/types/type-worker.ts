import { assetUrl } from '../frame/site-url.ts';
import { readWorkspace, workspacePath } from '../storage/workspace-files.ts';
import type { TypeRequest, TypeServiceMethod } from './main.ts';
import type { TypeService } from './type-service.ts';

export type TypesState = 'waiting' | 'loading' | 'on' | 'off';

/** A workspace file. If `text` is omitted, the saved contents are used. */
export interface OpenFile {
  readonly path: string;
  readonly text?: string;
}

/** Some types take forever to check. */
const queryTimeoutMs = 60_000;

/**
 * The page's client for the type-checking worker. After a failure it stays off, and every query
 * resolves to undefined.
 */
class TypeWorker {
  state: TypesState = 'waiting';
  onChange: () => void = () => {};
  private worker: Worker | undefined;
  /** Callbacks for the worker's next replies, in order. */
  private readonly pendingReplies: ((reply?: unknown) => void)[] = [];
  private started: Promise<unknown> | undefined;

  /** Starts the worker. Resolves once it has loaded or failed. */
  start(): Promise<unknown> {
    this.started ??= new Promise((resolve) => {
      this.setState('loading');
      this.pendingReplies.push((isReady) => resolve(isReady && this.setState('on')));
      this.worker = new Worker(assetUrl('types.js'));
      this.worker.onmessage = ({ data }) => this.pendingReplies.shift()?.(data);
      this.worker.onerror = () => this.stop();
    }).catch(() => this.stop());
    return this.started;
  }

  /** Calls a `TypeService` method in the worker. Returns undefined if the worker isn't ready. */
  async query<T extends TypeServiceMethod>(
    file: OpenFile,
    method: T,
    ...args: Parameters<TypeService[T]>
  ): Promise<ReturnType<TypeService[T]> | undefined> {
    if (this.state !== 'on') return undefined;
    const request: TypeRequest = { path: file.path, workspace: readSources(file), method, args };
    this.worker!.postMessage(request);
    const timer = setTimeout(() => this.stop(), queryTimeoutMs);
    const reply = await new Promise((resolve) => this.pendingReplies.push(resolve));
    clearTimeout(timer);
    return reply as ReturnType<TypeService[T]> | undefined;
  }

  private stop(): void {
    this.worker?.terminate();
    this.setState('off');
    for (const reply of this.pendingReplies.splice(0)) reply();
  }

  private setState(state: TypesState): void {
    this.state = state;
    this.onChange();
  }
}

function readSources({ path, text }: OpenFile): Record<string, string> {
  const sources: Record<string, string> = {};
  for (const [file, content] of readWorkspace()) {
    if (/^[^.].*\.ts$/.test(file)) sources[`${workspacePath}/${file}`] = content;
  }
  return text === undefined ? sources : { ...sources, [path]: text };
}

/** Shared by the editor and the grader. */
export const typeWorker = new TypeWorker();
