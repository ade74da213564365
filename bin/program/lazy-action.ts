import type { ExitCode, SetExitCode } from '../exit-code.ts';

/** Takes a command's arguments and then its options. Unless it returns an exit code, that's 0. */
type Handler<Args extends unknown[], Options> = (
  ...args: [...Args, Options]
) => ExitCode | void | Promise<ExitCode> | Promise<void>;

/** Makes each undeclared option `unknown`, so that a misspelling fails even if it's optional. */
type OnlyDeclared<Declared, Expected> = Declared &
  Record<Exclude<keyof Expected, keyof Declared>, unknown>;

/**
 * Creates a commander action that only loads its handler when the command runs. The compiler checks
 * the handler's parameters against the arguments and options that the command declares.
 */
export type LazyAction = ReturnType<typeof createLazyAction>;

/** Returns a `LazyAction` whose actions pass their handler's exit code to `setExitCode`. */
export function createLazyAction(setExitCode: SetExitCode) {
  return <Args extends unknown[], Options, Loaded extends Handler<Args, Options>>(
    load: () => Promise<
      Loaded & NoInfer<Handler<Args, OnlyDeclared<Options, Parameters<Loaded>[Args['length']]>>>
    >,
  ) =>
    async (...args: [...Args, Options, command: unknown]) => {
      const handler: Handler<Args, Options> = await load();
      const code = await handler(...(args.slice(0, -1) as [...Args, Options]));
      if (typeof code === 'number') setExitCode(code);
    };
}
