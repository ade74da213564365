import type { CallError, ChangedArgument } from '../../boundary/protocol.ts';
import type { ModuleVariable } from './find-variables.ts';

/**
 * The diagnosed cause of a test failure: state left over from an earlier call (`memory`), a mutated
 * argument, or the wrong kind of error.
 */
export type Cause =
  | { readonly kind: 'memory'; readonly variables: readonly ModuleVariable[] }
  | {
      readonly kind: 'argument';
      readonly change: ChangedArgument;
      /**
       * True if the test checks for exactly this mutation. Otherwise it's only the likely cause.
       */
      readonly isChecked: boolean;
    }
  | { readonly kind: 'error'; readonly actual: CallError; readonly expected: CallError };
