import { ClassInputError } from '../assignment/class-input-error.ts';
import { foldId, foldName } from './fold.ts';

/** What a teacher can call a learner. */
export interface LearnerNames {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly logins?: readonly string[] | undefined;
}

/** A looser way counts only where the stricter ones find nobody. */
const ways: readonly ((learner: LearnerNames, typed: string) => boolean)[] = [
  ({ id }, typed) => id === typed,
  ({ id }, typed) => foldId(id) === foldId(typed),
  ({ name, email, logins = [] }, typed) =>
    [name, email, ...logins].some((one) => one !== '' && foldId(one) === foldId(typed)),
  ({ name }, typed) => foldName(name).includes(foldName(typed)[0]!),
];

/** The learner whom a teacher means by an id, a whole name, an e-mail address or a login. Throws ClassInputError unless just one fits. */
export function chooseLearner<T>(
  all: readonly T[],
  namesOf: (one: T) => LearnerNames,
  typed: string,
): T {
  for (const fits of ways) {
    const found = all.filter((one) => fits(namesOf(one), typed));
    if (found.length === 1) return found[0]!;
    if (found.length > 1)
      throw new ClassInputError(
        `"${typed}" matches several students.`,
        `Use one of their ids: ${found.map((one) => namesOf(one).id).join(', ')}.`,
      );
  }
  throw new ClassInputError(
    `The class has no student "${typed}".`,
    'Use the id, full name or email address as it appears in the roster.',
  );
}
