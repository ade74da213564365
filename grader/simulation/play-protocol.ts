import type { MessageCatalog } from '../../text/messages.ts';
import type { EntryFile } from '../boundary/session.ts';
import type { ThreadRequest } from '../engine/thread/protocol.ts';
import type { SimulationFrame, SimulationInput } from './simulation-frame.ts';

/**
 * Describes a part to load: a reference solution, or the learner's file, which stays in a sandbox.
 */
export type PartSpec = { readonly id: string } & (
  | { readonly reference: string }
  | {
      readonly entry: EntryFile;
      /** The shared memory behind this part's ThreadStatus. */
      readonly statusMemory: SharedArrayBuffer;
    }
);

/** Main thread -> simulation thread: start a new run, or send more inputs to the current one. */
export type PlayCommand<Part = PartSpec> =
  | {
      readonly begin: {
        /**
         * The simulation's code. Null if the only part is a shared sandbox that runs everything.
         */
        readonly simulation: string | null;
        readonly parts: readonly Part[];
        readonly seed: number;
        /** The language of the whole run. English if absent. */
        readonly messages?: MessageCatalog | undefined;
      };
      readonly inputs: readonly SimulationInput[];
    }
  | { readonly inputs: readonly SimulationInput[] };

/**
 * Simulation thread -> main thread: the frames that a command produced, a failure in the course's
 * own code, or a sandbox becoming ready.
 */
export type PlayEvent =
  | {
      readonly type: 'frames';
      readonly frames: readonly SimulationFrame[];
      /**
       * Where the learner's code threw the error that ended the run, as reported by the sandbox.
       */
      readonly stack: { readonly part: string; readonly text: string } | null;
    }
  | { readonly type: 'error'; readonly message: string }
  | { readonly type: 'sandbox-ready'; readonly part: string };

/** Simulation thread -> main thread. The simulation thread blocks until the response arrives. */
export type PlayRequest = ThreadRequest & { readonly part: string };
