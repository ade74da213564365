import type { CallError, ChangedArgument } from '../../boundary/protocol.ts';
import type { Variable } from './find-variables.ts';

/** Why a test has failed, where the engine can tell it. */
export type Cause =
  | { readonly kind: 'memory'; readonly variables: readonly Variable[] }
  | {
      readonly kind: 'argument';
      readonly change: ChangedArgument;
      /** The test is about just that; otherwise the change is only likely to be the cause. */
      readonly isChecked: boolean;
    }
  | { readonly kind: 'error'; readonly given: CallError; readonly wanted: CallError };
