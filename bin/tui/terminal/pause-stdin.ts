/**
 * Stops reading stdin, so that another program gets every key. Ink removes its listener, but Node
 * keeps reading and would swallow input. Pausing only works once the stream has noticed that it has
 * no listeners.
 */
export async function pauseStdin(stdin: NodeJS.ReadStream): Promise<void> {
  await nextEventLoopTurn();
  stdin.pause();
  await nextEventLoopTurn();
}

function nextEventLoopTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
