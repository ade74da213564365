import type { Goal, MachineAction, Place, Position, SimulationInput } from '../ports.ts';
import type { EditTarget } from '../screens/exercise/edit-target.ts';

/** What the pure state wants done outside: on disk, in a process, by the terminal. */
export type Effect =
  | { readonly effect: 'read-goals' }
  | { readonly effect: 'read-lesson'; readonly id: string }
  | { readonly effect: 'read-exercise'; readonly id: string }
  | { readonly effect: 'turn-language' }
  | { readonly effect: 'watch'; readonly exercise: string | null }
  | { readonly effect: 'grade'; readonly exercise: string }
  | { readonly effect: 'edit'; readonly exercise: string; readonly place: EditTarget }
  | { readonly effect: 'diff'; readonly exercise: string; readonly against: 'stub' | 'reference' }
  | { readonly effect: 'solution'; readonly exercise: string }
  | { readonly effect: 'trace'; readonly exercise: string; readonly test: string }
  | { readonly effect: 'debug'; readonly exercise: string; readonly test: string }
  | { readonly effect: 'reset'; readonly exercise: string }
  | { readonly effect: 'undo'; readonly exercise: string }
  | { readonly effect: 'keep-brief'; readonly exercise: string; readonly position: Position }
  | {
      readonly effect: 'keep-hint';
      readonly exercise: string;
      readonly group: string;
      readonly revealed: number;
    }
  | {
      readonly effect: 'keep-answer';
      readonly lesson: string;
      readonly question: string;
      readonly choice: number;
    }
  | { readonly effect: 'keep-position'; readonly lesson: string; readonly position: Position }
  | { readonly effect: 'keep-read'; readonly lesson: string }
  | { readonly effect: 'keep-shows-all'; readonly showsAll: boolean }
  | { readonly effect: 'keep-seen-end'; readonly end: string }
  | { readonly effect: 'keep-place'; readonly place: Place }
  /** Begins a run and gives it the inputs; ends any other. */
  | {
      readonly effect: 'play';
      readonly simulation: string;
      readonly own: readonly string[];
      readonly seed: number;
      readonly run: number;
      readonly inputs: readonly SimulationInput[];
    }
  | {
      readonly effect: 'play-on';
      readonly run: number;
      readonly inputs: readonly SimulationInput[];
    }
  | { readonly effect: 'run-simulation'; readonly everyMs: number | null }
  | { readonly effect: 'end-simulation' }
  /** Stops any other scene. `paced`: each event leaves time to read it. */
  | { readonly effect: 'play-scene'; readonly scene: string; readonly paced: boolean }
  | { readonly effect: 'resume-scene' }
  | { readonly effect: 'stop-scene' }
  | { readonly effect: 'measure-built' }
  | { readonly effect: 'save-built' }
  /** Looks for the running cluster until there is one, and shows it until it is left. */
  | { readonly effect: 'follow-cluster'; readonly goal?: Goal | undefined }
  | { readonly effect: 'leave-cluster' }
  | { readonly effect: 'start-cluster' }
  /** Once it is done, `note` says what to watch for. */
  | { readonly effect: 'interfere'; readonly action: MachineAction; readonly note: string }
  /** Checks the goal until it is reached, and no other. */
  | { readonly effect: 'follow-goal'; readonly goal: Goal | null }
  | { readonly effect: 'set-up-goal'; readonly goal: Goal }
  | { readonly effect: 'leave-goal'; readonly goal: Goal }
  | { readonly effect: 'open-shell'; readonly goal: Goal }
  | { readonly effect: 'open-pane' }
  | { readonly effect: 'keep-goal-hint'; readonly goal: string; readonly hints: number }
  | { readonly effect: 'create-workspace' }
  | { readonly effect: 'suspend' }
  | { readonly effect: 'quit' };
