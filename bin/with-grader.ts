import { type Grader, openGrader } from '../grader/index.ts';

/** Opens a grader for the duration of `use`. */
export async function withGrader<T>(use: (grader: Grader) => Promise<T>): Promise<T> {
  return withLazyGrader(async (getGrader) => use(await getGrader()));
}

/** Like `withGrader`, but the grader only starts if `use` asks for it. */
export async function withLazyGrader<T>(
  use: (getGrader: () => Promise<Grader>) => Promise<T>,
): Promise<T> {
  let grader: Grader | undefined;
  try {
    return await use(async () => {
      grader ??= await openGrader();
      return grader;
    });
  } finally {
    await grader?.close();
  }
}
