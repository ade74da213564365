import type { GroupMeaning } from '../../authors/attempts/class-submissions.ts';
import type { StoredAnswers } from '../../inputs/assignment/answers.ts';
import type { StoreOptions } from '../../store/open-store.ts';

/** The options of `class grade`. Omitted ones fall back to the class's saved setup. */
export interface RunRequest extends StoreOptions {
  readonly out: string;
  readonly submissions?: string | undefined;
  /** `false` means no roster, even if the class has a saved one. */
  readonly roster?: string | false;
  readonly sheet?: string;
  readonly assignment?: string;
  readonly groups?: GroupMeaning;
  readonly answer?: StoredAnswers;
  /** The subjects of saved answers to discard. */
  readonly forget?: readonly string[];
  readonly replace?: boolean;
  readonly dryRun?: boolean;
  readonly preview?: boolean;
}
