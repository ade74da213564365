import { Session } from 'node:inspector';

/** The global in which the main thread stores the learner module's entry points. */
export const entryPointsGlobal = 'course: entries';

interface RemoteObject {
  readonly type: string;
  readonly objectId?: string;
}

/**
 * Makes the program pause at the first call of any of the learner's functions, as if each had a
 * breakpoint. Calls `onReady` once that is set up. It uses a separate inspector session, so that
 * debuggers see only the pause.
 */
export async function pauseAtFirstCall(onReady: () => void): Promise<void> {
  const session = new Session();
  session.connectToMainThread();
  const post = <Result>(method: string, params: object) =>
    new Promise<Result>((resolve) =>
      session.post(method, params, (_, result) => resolve(result as Result)),
    );
  // After the first pause, only the user's own breakpoints apply.
  session.on('Debugger.paused', () => session.disconnect());
  await post('Debugger.enable', {});
  await post('Debugger.setBlackboxPatterns', { patterns: ['^node:', 'box'] });
  const expression = `globalThis[${JSON.stringify(entryPointsGlobal)}]`;
  const { result: list } = await post<{ result: RemoteObject }>('Runtime.evaluate', { expression });
  const { result: items } = await post<{ result: { value?: RemoteObject }[] }>(
    'Runtime.getProperties',
    {
      objectId: list.objectId,
      ownProperties: true,
    },
  );
  for (const { value } of items) {
    if (value?.type === 'function')
      await post('Debugger.setBreakpointOnFunctionCall', { objectId: value.objectId });
  }
  onReady();
}
