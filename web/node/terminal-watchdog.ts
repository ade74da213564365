/** A no-op in the browser, where closing the tab leaves no terminal to restore. */
export class TerminalWatchdog {
  start(): void {}
  stop(): void {}
}
