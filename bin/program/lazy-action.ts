import type { ExitCode, SetExitCode } from '../exit-code.ts';

/** Takes a command's arguments and then its options. Unless it returns an exit code, that's 0. */
type Handler = (...args: never[]) => ExitCode | void | Promise<ExitCode> | Promise<void>;

/** Creates a commander action that only loads its handler when the command runs. */
export type LazyAction = (load: () => Promise<Handler>) => (...args: unknown[]) => Promise<void>;

/** Returns a `LazyAction` whose actions pass their handler's exit code to `setExitCode`. */
export function createLazyAction(setExitCode: SetExitCode): LazyAction {
  return (load) =>
    async (...args) => {
      const handler = await load();
      // Commander's last argument is the command itself.
      const code = await handler(...(args.slice(0, -1) as never[]));
      if (typeof code === 'number') setExitCode(code);
    };
}
