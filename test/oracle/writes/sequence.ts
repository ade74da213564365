import type { Tree } from '../changes.ts';

/** One write to the object of a sequence. */
export interface Write {
  /**
   * `update` reads the object, merges the body into it and sends it back, while `replace` sends
   * only the body. `client-apply` is `kubectl apply`, and `migrate` is the patch with which
   * `kubectl apply --server-side` takes over that command's fields.
   */
  readonly verb:
    | 'apply'
    | 'create'
    | 'update'
    | 'replace'
    | 'merge-patch'
    | 'strategic-patch'
    | 'json-patch'
    | 'client-apply'
    | 'migrate'
    | 'delete';
  readonly manager: string;
  readonly subresource?: 'status' | 'scale';
  /** The API version, if it isn't the kind's first. */
  readonly apiVersion?: string;
  readonly force?: boolean;
  readonly dryRun?: boolean;
  readonly protobuf?: boolean;
  readonly fieldValidation?: 'Strict' | 'Ignore';
  /**
   * An object without its type and name, a patch, or DeleteOptions. `$uid` and `$resourceVersion`
   * stand for the stored object's.
   */
  readonly body: Tree | readonly Tree[];
}

/** Writes to a single object, which doesn't exist at first. */
export interface Sequence {
  readonly kind: string;
  readonly writes: readonly Write[];
}

/** What a client can see after a write, with each uid, time and version replaced by a label. */
export interface Outcome {
  readonly code: number;
  readonly reason?: string;
  readonly message?: string;
  /** The body of a successful response. */
  readonly response?: Tree;
  /** The result of a GET, if the object exists. */
  readonly stored?: Tree;
}

/** Sends a sequence to a server, and returns the outcomes of its writes. */
export type RunSequence = (sequence: Sequence) => Promise<Outcome[]>;
